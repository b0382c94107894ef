"""Posting, editing and deleting statuses."""

import re
from functools import partial

from accounts import operations as accounts
from common.errors import Forbidden, Invalid, no_such
from common.handles import drop_own_host, find_whole_names
from common.text.mentions import find_at_words
from grpc_services.words import FOLLOWERS, MAX_RECIPIENTS, MENTIONED, PUBLIC, USERNAME, narrowest
from hydration.shapes import Json
from mastodon_api.endpoints import Call, Refusal, endpoint
from mastodon_api.entities.accounts import OUR_VISIBILITIES
from mastodon_api.entities.statuses import Status, show_warning
from mastodon_api.params import Params, given
from mastodon_api.showing import get_accounts, get_tweet, show_one
from mastodon_api.views.media import describe, find_purpose, read_description
from mastodon_api.views.scheduled import ScheduledStatus, read_time, show_scheduled
from tweets import operations as tweets

# The sign inside a handle stays, because it is then the sign of an e-mail address.
_LEADING_SIGN = re.compile(r"(?<![A-Za-z0-9_])[@\uff20]")


@endpoint("POST /api/v1/statuses", scope="write:statuses")
def post(call: Call) -> Status | ScheduledStatus:
    params, defaults = call.params, accounts.get_preferences()
    parent_id = params.status_id("in_reply_to_id")
    parent = None if parent_id is None else get_tweet(parent_id)
    usual = narrowest(defaults["visibility"], parent["visibility"] if parent else "")
    chosen = params.option("visibility", OUR_VISIBILITIES)
    visibility = chosen or usual

    attached = given(
        media_ids=params.ids("media_ids") or None, quote_of=params.status_id("quoted_status_id")
    )
    part = {"content": "", "language": defaults["language"], **attached}
    part |= _read_texts(call, needs_text=not attached) | given(poll=_read_poll(params.part("poll")))
    is_sensitive = params.flag("sensitive")
    is_sensitive = defaults["sensitive"] if is_sensitive is None else is_sensitive
    part["sensitive"] = is_sensitive and "media_ids" in part
    _check_quote_policy(params, visibility)
    _check_answered(call, part["content"], visibility, parent and parent["author"])
    if visibility == MENTIONED:
        _check_reachable(_find_names(part["content"]))
    _check_allowed_mentions(call, part["content"], visibility)

    key = given(idempotency_key=call.idempotency_key)
    if params.text("scheduled_at"):
        # A default is only a ceiling, because the account may be locked before that time.
        ceiling = None if chosen or usual == PUBLIC else usual
        audience = given(visibility=chosen, widest_visibility=ceiling)
        saved = tweets.schedule(
            parts=[part], reply_to=parent_id, scheduled_at=read_time(params), **audience, **key
        )
        return show_scheduled(saved["draft"], call.site)
    write = tweets.post if parent_id is None else partial(tweets.reply, parent_id)
    return show_one(call, write(**part, **key, **given(visibility=visibility))["tweet"])


@endpoint("PUT /api/v1/statuses/<status:id>", scope="write:statuses")
def edit(call: Call, id: str) -> Status:
    """Apps send the whole status again. The operation gets only what may change."""
    params, tweet = call.params, _get_own(call, id)
    descriptions = {
        part.id("id"): read_description(part) for part in params.parts("media_attributes")
    }
    present, media_ids = [media["id"] for media in tweet["media"]], params.ids("media_ids")
    is_partial = params.clearable("status") is None
    # A form cannot send an empty list, so a whole status without `media_ids` has no media.
    if (descriptions or is_partial) and not (media_ids or params.has_list("media_ids")):
        media_ids = present
    keeps_text = tweet["content"] and is_partial
    needs_text = not (keeps_text or media_ids or tweet["quote_of"])
    changes = {"content_warning": "", **_read_texts(call, needs_text=needs_text)}
    changes |= _read_new_mark(params, tweet, changes["content_warning"], has_media=bool(media_ids))
    changes |= given(
        poll=_read_new_poll(params, tweet), media_ids=None if media_ids == present else media_ids
    )
    text = str(changes.get("content", tweet["content"]))
    _check_quote_policy(params, tweet["visibility"])
    _check_answered(call, text, tweet["visibility"], _find_answered(tweet, text))
    if tweet["visibility"] == MENTIONED:
        _check_reachable(_find_names(text) - _find_names(tweet["content"]))

    # An unused upload gets its description first, so that the edit makes only one version.
    for media_id in filter(descriptions.get, set(media_ids) - set(present)):
        if find_purpose(media_id) is None:
            describe(media_id, descriptions.pop(media_id))
    edited = tweets.edit(id, check_names=True, **changes)["tweet"]
    changed = [media_id for media_id in media_ids if descriptions.get(media_id)]
    described = {media_id: describe(media_id, descriptions[media_id]) for media_id in changed}
    # The tweet gets the new descriptions a moment later.
    edited["media"] = [described.get(media["id"], media) for media in edited["media"]]
    return show_one(call, edited)


@endpoint("DELETE /api/v1/statuses/<status:id>", scope="write:statuses")
def delete(call: Call, id: str) -> Status:
    """The response has `text`, with which an app writes the status anew."""
    tweet = _get_own(call, id, may_be_repost=True)
    status = show_one(call, tweet)
    if "entry_id" in tweet:
        tweets.undo_repost(tweet["id"])
    else:
        tweets.delete(id, delete_media="true" if call.params.flag("delete_media") else None)
    status["text"] = _text_for_redraft(tweet)
    return status


def _get_own(call: Call, id: str, *, may_be_repost: bool = False) -> Json:
    viewer_id, tweet = call.require_user(), get_tweet(id)
    if "entry_id" in tweet and not may_be_repost:
        raise no_such("status")
    if (tweet.get("reposted_by") or tweet["author"])["id"] != viewer_id:
        raise Forbidden("this status is not yours")
    return tweet


def _read_texts(call: Call, *, needs_text: bool) -> Json:
    """As on Mastodon, the warning of a status without a text becomes its text."""
    params = call.params
    text, warning = params.clearable("status"), params.clearable("spoiler_text")
    if needs_text and warning and not (text or "").strip():
        text, warning = warning, ""
    return given(
        content=text and drop_own_host(text, call.site),
        content_warning=warning,
        language=params.language("language") or None,
    )


def _read_new_mark(params: Params, tweet: Json, warning: str, *, has_media: bool) -> Json:
    """An app's `sensitive` is about media. Apps also repeat the one that a warning has caused."""
    flag = params.flag("sensitive")
    if has_media:
        says_nothing = warning and (tweet["content_warning"] or not flag)
        return {} if says_nothing else given(sensitive=flag)
    if tweet["media"] or not tweet["sensitive"]:
        return {}
    if warning:
        is_repeated = warning == show_warning(tweet) and not tweet["content_warning"]
        return {"content_warning": ""} if is_repeated else {}
    is_unfolded = (
        flag is False or tweet["content_warning"] or params.clearable("spoiler_text") == ""
    )
    return {"sensitive": False} if is_unfolded else {}


def _read_poll(poll: Params) -> Json | None:
    if not (options := poll.texts("options")):
        return None
    return given(
        options=options,
        expires_in=poll.number("expires_in"),
        multiple=poll.flag("multiple"),
        hide_totals=poll.flag("hide_totals"),
    )


def _read_new_poll(params: Params, tweet: Json) -> Json | None:
    """None for the same poll, whose repetition would move its end or erase its votes.

    Apps send a duration with every edit, and one always sends `hide_totals` as false.
    """
    asked, poll = _read_poll(params.part("poll")), tweet["poll"]
    if (asked is None) != (poll is None):
        raise Invalid.of_field("poll", "an edit cannot add or remove a poll")
    if asked is None:
        return None
    has_same_options = [text.strip() for text in asked["options"]] == [
        one["text"] for one in poll["options"]
    ]
    if not has_same_options or asked.get("multiple", False) != poll["multiple"]:
        return asked
    if poll["hide_totals"] or not asked.get("hide_totals"):
        return None
    if poll["num_voters"]:
        problem = "cannot change after the first vote, unless the options change too"
        raise Invalid.of_field("poll[hide_totals]", problem)
    return {"options": asked["options"], "hide_totals": True}


def _check_quote_policy(params: Params, visibility: str) -> None:
    """Nobody else can quote the other statuses, so each policy holds for them."""
    policy = params.text("quote_approval_policy")
    if visibility not in (FOLLOWERS, MENTIONED) and policy not in (None, "public"):
        problem = "everybody may quote a public or unlisted status here"
        remedy = "set who can quote to anyone, or post it for followers only"
        raise Invalid.of_field("quote_approval_policy", f"{problem}; {remedy}")


def _check_allowed_mentions(call: Call, text: str, visibility: str) -> None:
    """An empty list allows no mention."""
    params, name = call.params, "allowed_mentions"
    if not params.has_list(name) and params.clearable(name) is None:
        return
    allowed = params.ids(name)
    mentioned = tweets.find_mentioned(content=text, visibility=visibility)["users"]
    if unexpected := [user for user in mentioned if user["id"] not in allowed]:
        names = ", ".join(f"@{user['username']}" for user in unexpected)
        shown = get_accounts(unexpected, call.site)
        raise Refusal(
            f"{name}: lacks {names}; remove the mention, or allow it",
            unexpected_accounts=[shown[user["id"]] for user in unexpected],
        )


def _check_answered(call: Call, text: str, visibility: str, answered: Json | None) -> None:
    """Users of apps remove a name to shut that user out. Here the answered user reads any reply."""
    if (
        answered is None
        or answered["id"] == call.viewer_id
        or visibility not in (FOLLOWERS, MENTIONED)
    ):
        return
    if answered["username"].lower() not in _find_names(text):
        raise Invalid.of_field(
            "status",
            f"must mention @{answered['username']}, who can read every reply to their status",
        )


def _check_reachable(names: set[str]) -> None:
    """A user who blocks the author looks like one who does not exist."""
    if len(names) > MAX_RECIPIENTS + 1:
        raise Invalid.of_field("status", f"must mention {MAX_RECIPIENTS} users at most")
    possible = ",".join(name for name in names if re.fullmatch(USERNAME, name))
    users = accounts.look_up_users(usernames=possible)["users"] if possible else []
    if unknown := names - {user["username"].lower() for user in users}:
        raise Invalid.of_field("status", f"@{min(unknown)} cannot get a message from you")


def _find_answered(tweet: Json, text: str) -> Json | None:
    """Returns the answered user if the new text must name them.

    A message that never named them may stay so, as long as its names do not change.
    """
    users = [
        {"id": mention["user_id"], "username": mention["username"]}
        for mention in tweet["entities"]["mentions"]
    ]
    if _find_names(text) != _find_names(tweet["content"]):
        users += tweet.get("recipients", ())
        hidden_ids = set(tweet.get("recipient_ids", ())) - {user["id"] for user in users}
        if tweet["parent_user_id"] in hidden_ids:
            problem = "must keep its @names while the answered user is unavailable"
            raise Invalid.of_field("status", problem)
    return next((user for user in users if user["id"] == tweet["parent_user_id"]), None)


def _find_names(text: str) -> set[str]:
    return set(find_whole_names(text))


def _text_for_redraft(tweet: Json) -> str:
    """A message may have recipients that its text does not name. The new text names just them."""
    text: str = tweet["content"]
    recipients = [user["username"] for user in tweet.get("recipients", ())]
    if tweet["visibility"] != MENTIONED or _find_names(text) == {
        name.lower() for name in recipients
    }:
        return text
    while words := find_at_words(text, is_restricted=True):  # a removed sign may uncover a word
        for start, end, _, _ in reversed(words):
            text = text[:start] + _LEADING_SIGN.sub("", text[start:end]) + text[end:]
    return " ".join([*(f"@{name}" for name in recipients), text])
