"""Writes the direct messages, imports and link previews that format 4 added.

New users write them, so that the data of the earlier formats is not affected.
"""

import json
import re
from datetime import UTC, datetime, timedelta
from html import escape

from deploy.local.conditions import wait_until
from tests.formats.credentials import Credentials
from tests.formats.loopback import Servers
from tests.formats.people import Json, Site, email_of, password_of
from tests.formats.writing_3 import photo, upload, wait_for_job, x_tweet
from tests.support.samples import media
from tests.support.servers import loopback_sites

PEOPLE = ("heidi", "ivan", "judy")
IMPORTER = "karl"
# The texts of heidi's drafts.
ADDRESSED_DRAFT = "A saved message, not for @judy"
SCHEDULED_MESSAGE = "A scheduled message, not for @judy"
REPLY_DRAFT = "A saved reply"
# The texts of heidi's messages.
TO_IVAN = "Edited, and still not for @judy"
TO_BOTH = "Tea at five?"
PAGE_TITLE = "Nachtzüge & <b>"


def write(site: Site, servers: Servers, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets."""
    for name in (*PEOPLE, IMPORTER):
        site.register(name)
    # Heidi's later tokens and subscriptions belong to her second epoch of sessions.
    site.do("heidi", "DELETE", "/users/me/sessions")
    site.log_in("heidi")
    site.do("heidi", "PATCH", "/users/me", display_name="Heidi 🐦")
    new_email = {"email": email_of("karl.new"), "password": password_of(IMPORTER)}
    site.do(IMPORTER, "POST", "/users/me/email", **new_email)
    for name, followed in (("heidi", "ivan"), ("ivan", "heidi"), ("judy", "heidi")):
        site.do(name, "POST", f"/users/{followed}/follow")
    wait_until(lambda: servers.read_mails("ivan"), 60)
    [welcome] = servers.read_mails("ivan")
    [credentials.confirmation_link, *_] = re.findall(r"link=(\S+)", welcome)

    tweets = [*_send_messages(site), _edit_description(site), _edit_poll(site)]
    _change_chats(site)
    _save_drafts(site)
    _import(site)
    export = site.do("heidi", "POST", "/users/me/export", password=password_of("heidi"))
    wait_for_job(site, "heidi", export)
    return tweets


def _ids(site: Site, *names: str) -> list[str]:
    return [site.ids[name] for name in names]


def _send_messages(site: Site) -> list[str]:
    image = upload(site, "heidi", photo(64))
    to_ivan = site.post(
        "heidi", "Not for @judy", recipient_ids=_ids(site, "ivan"), media_ids=[image]
    )
    site.do("heidi", "PATCH", f"/tweet/{to_ivan}", content=TO_IVAN)
    long_reply = {"content": "Longer than a tweet. " * 20, "recipient_ids": _ids(site, "heidi")}
    reply = site.do("ivan", "POST", f"/tweet/{to_ivan}/reply", **long_reply)["tweet"]["id"]
    to_both = site.post("heidi", TO_BOTH, recipient_ids=_ids(site, "ivan", "judy"))

    # These messages get their recipients from their texts. The second post of the thread inherits
    # its recipient.
    parts = [{"content": "@judy a thread, 1/2"}, {"content": "a thread, 2/2"}]
    thread = site.do("heidi", "POST", "/threads", parts=parts, visibility="mentioned")["tweets"]
    widened = site.post("ivan", "@heidi before judy came", visibility="mentioned")
    site.do("ivan", "PATCH", f"/tweet/{widened}", content="@heidi @judy after judy came")
    same_recipients = site.post("ivan", "@judy only you", visibility="mentioned")
    site.do(
        "ivan", "PATCH", f"/tweet/{same_recipients}", content="Not for @heidi", keep_recipients=True
    )

    site.do("judy", "PATCH", "/users/me", messages_from="following")
    return [to_ivan, reply, to_both, *(tweet["id"] for tweet in thread), widened, same_recipients]


def find_chat(site: Site, name: str, *others: str) -> Json:
    path = f"/users/me/conversations/lookup?ids={','.join(_ids(site, *others))}"
    return dict(site.do(name, "GET", path)["conversation"])


def _change_chats(site: Site) -> None:
    def list_chats(name: str) -> list[Json]:
        return list(site.do(name, "GET", "/users/me/conversations")["conversations"])

    def path_of(name: str, *others: str) -> str:
        return f"/users/me/conversations/{find_chat(site, name, *others)['id']}"

    wait_until(lambda: all(len(list_chats(name)) == 3 for name in PEOPLE), 60)
    site.do("heidi", "POST", f"{path_of('heidi', 'ivan')}/read")
    site.do("ivan", "PATCH", path_of("ivan", "heidi"), unread=True)
    site.do("judy", "PATCH", path_of("judy", "heidi", "ivan"), muted=True)
    site.do("judy", "PATCH", path_of("judy", "ivan"), hidden=True)


def _edit_description(site: Site) -> str:
    image = upload(site, "ivan", photo(68), alt="A crane")
    tweet = site.post("ivan", "A bird #birds", media_ids=[image])
    site.do("ivan", "PATCH", f"/media/{image}", alt="A stork")
    wait_until(lambda: len(site.do("", "GET", f"/tweet/{tweet}/history")["versions"]) == 2, 60)
    return tweet


def _edit_poll(site: Site) -> str:
    """Posts a poll, and edits its options after a vote, which resets that vote."""
    poll = {"options": ["Owl", "Lark"], "expires_in": 7 * 24 * 3600}
    tweet = site.post("ivan", "Which bird?", poll=poll)
    site.do("heidi", "POST", f"/tweet/{tweet}/vote", choices=[0])
    changes = {"poll": poll | {"options": ["Owl", "Lark", "Wren"]}}
    edited = site.do("ivan", "PATCH", f"/tweet/{tweet}", **changes)["tweet"]
    site.do("judy", "POST", f"/tweet/{tweet}/vote", choices=[2], round=edited["poll"]["round"])
    return tweet


def _save_drafts(site: Site) -> None:
    to_ivan = {"recipient_ids": _ids(site, "ivan")}
    site.do("heidi", "POST", "/users/me/drafts", parts=[{"content": ADDRESSED_DRAFT}], **to_ivan)
    scheduled = {"parts": [{"content": SCHEDULED_MESSAGE}], "scheduled_at": in_days(30)}
    site.do("heidi", "POST", "/users/me/scheduled", **scheduled, **to_ivan)
    # This draft has no visibility of its own, and stores the visibility of its parent.
    parent = site.post("ivan", "For my followers", visibility="followers")
    site.do("heidi", "POST", "/users/me/drafts", parts=[{"content": REPLY_DRAFT}], reply_to=parent)


def in_days(days: int) -> str:
    return (datetime.now(UTC) + timedelta(days=days)).isoformat()


def _import(site: Site) -> None:
    """Karl imports carol's export, an archive of X, and a list with an unknown name."""
    site.log_in("carol")
    response = site.do("carol", "POST", "/users/me/export", password=password_of("carol"))
    wait_for_job(site, "carol", response)
    export = site.ask("carol", "GET", "/users/me/export").content
    _import_file(site, export, deleted_tweets="skip")

    yesterday = f"{datetime.now(UTC) - timedelta(days=1):%a %b %d %H:%M:%S +0000 %Y}"
    import_from_x(site, x_tweet(6, "A recent one #birds", created_at=yesterday))
    deleted = next(
        tweet
        for tweet in site.do(IMPORTER, "GET", "/tweet")["tweets"]
        if tweet["content"] == "Deleted after the import"
    )
    site.do(IMPORTER, "DELETE", f"/tweet/{deleted['id']}")
    _import_file(site, b"ivan\nnobody-here\n", kind="follows")


def import_from_x(site: Site, *more: Json) -> None:
    """Imports an X archive for karl. One of its tweets was also in carol's export."""
    parent = {"in_reply_to_status_id_str": "99", "in_reply_to_screen_name": "stranger"}
    tweets = [
        x_tweet(1, "An old thread #Kaffee"),
        x_tweet(4, "@stranger a reply to another site", **parent),
        x_tweet(5, "Deleted after the import"),
        *more,
    ]
    script = f"window.YTD.tweets.part0 = {json.dumps(tweets)}"
    _import_file(site, script.encode(), visibility="public")


def _import_file(site: Site, content: bytes, **fields: str) -> None:
    wait_for_job(site, IMPORTER, site.upload(IMPORTER, "/users/me/import", content, **fields))


def post_links(site: Site) -> list[str]:
    """Posts tweets with link previews, and returns their ids.

    Previews must be turned on, but only after the tweets that link to external hosts are processed.
    """
    image = media.photo((60, 50))
    with loopback_sites.Site() as linked:
        linked.otherwise = page_with(title="A page")
        linked.routes = {
            "/picture": loopback_sites.respond(200, image, {"Content-Type": "image/jpeg"}),
            "/trains": page_with(
                title=PAGE_TITLE, description="Köln to Wien", image=f"{linked.url}/picture"
            ),
            "/gone": loopback_sites.respond(404),
        }
        failed = site.post("ivan", f"Read {linked.url}/gone")
        paths = ("/trains", "/trains", "/plain", "/removed", "/deleted")
        tweets = [site.post("ivan", f"Read {linked.url}{path}") for path in paths]
        wait_until(lambda: all(find_preview(site, tweet) for tweet in tweets), 60)
        wait_until(lambda: any(request.path == "/gone" for request in linked.received), 60)
    *_, removed, deleted = tweets
    site.do("ivan", "DELETE", f"/tweet/{removed}/link-preview")
    site.do("ivan", "DELETE", f"/tweet/{deleted}")
    return [failed, *tweets]


def page_with(**tags: str) -> loopback_sites.Route:
    """Returns a page with these Open Graph tags."""
    html = "".join(f'<meta property="og:{name}" content="{escape(tags[name])}">' for name in tags)
    return loopback_sites.respond(200, html.encode(), {"Content-Type": "text/html; charset=utf-8"})


def find_preview(site: Site, tweet: str) -> Json | None:
    return site.do("", "GET", f"/tweet/{tweet}")["tweet"]["link_preview"]


def leave_mails_waiting(site: Site, servers: Servers) -> None:
    """Leaves two e-mails pending. The mail server never confirms them, and defers retries."""
    before = len(servers.mail.mails)
    servers.mail.responses["."] = ""
    site.do("judy", "POST", "/users/me/email/resend")
    site.do("", "POST", "/users/forgot", email=email_of("judy"))
    wait_until(lambda: len(servers.mail.mails) >= before + 2, 60)
    servers.mail.responses["RCPT"] = "451 try again later"
