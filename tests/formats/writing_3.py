"""Writes test data with the features that format 3 added."""

import io
import json
import zipfile
from datetime import UTC, datetime, timedelta

from deploy.local.conditions import wait_until
from tests.formats.people import MODERATOR, Json, Site, password_of
from tests.support.samples import media

# Only this person has an open poll, a scheduled tweet, and a filter and a mute that will expire.
TRANSIENT = "grace"
OPEN_POLL, SCHEDULED = "Which day?", "Posted on schedule"
SPAMMER = "frank"
# Only the admin's pages show these.
TEXTS_FOR_MODERATORS = (
    SPAM := "Buy my watches",
    CLOSED_REPORT := "He sends this to everybody",
    OPEN_REPORT := "Not the real Bob",
    EXPLANATION := "No advertising please",
    NOTE := "Second time this month",
    APPEAL := "They are good watches",
)
MODERATING = f"""
from accounts.models import User
from moderation.models import Case
from moderation.permissions import Moderator
from moderation.services import deciding

staff = User.objects.filter(username={MODERATOR!r})
staff.update(is_staff=True, is_superuser=True)
moderator = Moderator(id=staff.get().id, username={MODERATOR!r}, is_superuser=True)
case = Case.objects.get(username={SPAMMER!r})
act = getattr(deciding, "take_actions", None) or deciding.act  # its name up to format 4
act(moderator, "remove", user_id=case.id, reason="spam", explanation={EXPLANATION!r})
deciding.write_note(moderator, case, {NOTE!r})
"""

_DAY = 24 * 3600


def write(site: Site) -> list[str]:
    """Writes the data and returns the new tweets' ids. Run `MODERATING` and `appeal` next."""
    for name in (SPAMMER, TRANSIENT, MODERATOR):
        site.register(name)
    site.log_in("carol")  # her new password ended her session
    tweets = [*_post_media(site), _vote(site), *_chat(site), _report(site)]
    _save_lists_and_filters(site)
    _save_drafts(site, reply_to=tweets[0])
    _write_expiring_data(site)
    import_from_x(site)
    export = site.do("bob", "POST", "/users/me/export", password=password_of("bob"))
    wait_for_job(site, "bob", export)
    return tweets


def appeal(site: Site) -> None:
    [action] = site.do(SPAMMER, "GET", "/users/me/moderation")["actions"]
    site.do(SPAMMER, "POST", f"/users/me/moderation/{action['id']}/answer", text=APPEAL)


def photo(width: int) -> bytes:
    """Returns a photo. Tests use different widths, so that mixed-up files are detected."""
    return media.photo((width, 32))


def upload(site: Site, name: str, content: bytes, **fields: str) -> str:
    id = site.upload(name, "/media", content, **fields)["media"]["id"]
    wait_until(lambda: site.do(name, "GET", f"/media/{id}")["media"]["state"] == "ready", 60)
    return id


def _post_media(site: Site) -> list[str]:
    images = [
        upload(site, "alice", photo(40), alt="Ein Reiher & <b>"),
        upload(site, "alice", media.transparent()),
    ]
    site.do("alice", "PATCH", f"/media/{images[0]}", focus={"x": -0.5, "y": 0.25})
    video = upload(site, "bob", media.video((64, 48), frames=3), alt="three frames")
    gif = upload(site, "alice", media.animated_gif((64, 48)))
    profile = {
        f"{purpose}_id": upload(site, "alice", photo(width), purpose=purpose)
        for purpose, width in (("avatar", 32), ("header", 96))
    }
    site.do("alice", "PATCH", "/users/me", **profile)
    return [
        site.post("alice", "Two images #Kaffee", media_ids=images),
        site.post("bob", "", media_ids=[video], sensitive=True),
        site.post("alice", "A GIF for followers", media_ids=[gif], visibility="followers"),
    ]


def _vote(site: Site) -> str:
    """Posts a poll and votes in it. The poll ends while the old code is still running."""
    poll = {"options": ["Tee", "Kaffee ☕️", "Wasser"], "multiple": True, "expires_in": 5}
    tweet = site.post("alice", "Which drinks?", poll=poll)
    for name, choices in (("bob", [0, 1]), ("carol", [1])):
        site.do(name, "POST", f"/tweet/{tweet}/vote", choices=choices)
    return tweet


def _chat(site: Site) -> list[str]:
    """Creates a chat of two users in which bob replies, and a chat of three that he hasn't read."""
    image = upload(site, "alice", photo(44))
    first = site.post("alice", "@bob a secret", visibility="mentioned", media_ids=[image])
    site.reply("bob", first, "@alice I will keep it")
    return [first, site.post("alice", "@bob @carol dinner at eight?", visibility="mentioned")]


def _report(site: Site) -> str:
    spam = site.post(SPAMMER, SPAM, media_ids=[upload(site, SPAMMER, photo(48))])
    spam_report = {"username": SPAMMER, "tweet_ids": [spam], "text": CLOSED_REPORT}
    site.do("carol", "POST", "/reports", reason="spam", **spam_report)
    site.do("carol", "POST", "/reports", reason="impersonation", username="bob", text=OPEN_REPORT)
    return spam


def _save_lists_and_filters(site: Site) -> None:
    friends = site.do("bob", "POST", "/users/me/lists", name="Freunde & <Familie>")["list"]["id"]
    for member in ("alice", "carol"):
        site.do("bob", "POST", f"/lists/{friends}/members/{member}")
    site.do("bob", "POST", "/users/me/lists", name="empty")
    site.do("carol", "POST", "/users/me/filters", phrase="Guten Morgen")
    warning = {"action": "warn", "whole_word": False, "contexts": ["home"]}
    site.do("carol", "POST", "/users/me/filters", phrase="drink", **warning)


def _save_drafts(site: Site, reply_to: str) -> None:
    parts = [
        {"content": "A draft, 1/2", "media_ids": [upload(site, "bob", photo(52))]},
        {"content": "A draft, 2/2", "poll": {"options": ["yes", "no"]}},
    ]
    site.do("bob", "POST", "/users/me/drafts", parts=parts, visibility="unlisted")
    site.do("carol", "POST", "/users/me/drafts", parts=[{"content": "x" * 300}], reply_to=reply_to)


def _write_expiring_data(site: Site) -> None:
    """Writes an open poll, a scheduled tweet, and a filter and a mute that will expire.

    The tweets are unlisted, so that other users' responses do not change as time passes.
    """
    poll = {"options": ["Monday", "Friday"], "expires_in": 7 * _DAY}
    tweet = site.post(TRANSIENT, OPEN_POLL, poll=poll, visibility="unlisted")
    site.do("bob", "POST", f"/tweet/{tweet}/vote", choices=[1])
    site.do(
        TRANSIENT,
        "POST",
        "/users/me/scheduled",
        parts=[{"content": SCHEDULED, "media_ids": [upload(site, TRANSIENT, photo(56))]}],
        visibility="unlisted",
        scheduled_at=(datetime.now(UTC) + timedelta(days=30)).isoformat(),
    )
    site.do(TRANSIENT, "POST", "/users/me/filters", phrase="spoiler", duration=_DAY)
    site.do(TRANSIENT, "POST", f"/users/{SPAMMER}/mute", duration=_DAY)


def import_from_x(site: Site) -> None:
    """Carol imports a thread of two tweets, and a tweet with a photo."""
    heron = {"url": "https://t.co/pic", "media_url_https": "https://pbs.twimg.com/media/heron.jpg"}
    tweets = [
        x_tweet(1, "An old thread #Kaffee"),
        x_tweet(2, "goes on", in_reply_to_status_id_str="1"),
        x_tweet(3, "A heron https://t.co/pic", extended_entities={"media": [heron]}),
    ]
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        archive.writestr("data/tweets.js", f"window.YTD.tweets.part0 = {json.dumps(tweets)}")
        archive.writestr("data/tweets_media/3-heron.jpg", photo(60))
    response = site.upload("carol", "/users/me/import", file.getvalue(), visibility="public")
    wait_for_job(site, "carol", response)


def x_tweet(id: int, text: str, **more: object) -> Json:
    created_at = f"Wed Mar 04 10:0{id}:00 +0000 2015"
    return {"tweet": {"id_str": str(id), "created_at": created_at, "full_text": text, **more}}


def wait_for_job(site: Site, name: str, response: Json) -> None:
    path = f"/users/me/jobs/{response['job']['id']}"
    wait_until(lambda: site.do(name, "GET", path)["job"]["state"] == "done", 60, poll_seconds=0.1)
