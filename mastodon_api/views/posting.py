"""Posting, editing and deleting statuses."""

import re
from collections.abc import Mapping
from functools import partial
from typing import Any, cast

from accounts import operations as accounts
from common.errors import Forbidden, Invalid, no_such
from common.fediverse.handles import drop_own_host, find_mentioned_names
from common.text.mentions import find_at_words
from grpc_services.domain.constants import (
    FOLLOWERS,
    GROUP,
    MAX_RECIPIENTS,
    MENTIONED,
    PUBLIC,
    UNLISTED,
    narrowest,
)
from hydration.shapes import Json
from mastodon_api.endpoints import Call, InvalidWithDetails, endpoint
from mastodon_api.entities.accounts import OUR_VISIBILITIES
from mastodon_api.entities.statuses import Status
from mastodon_api.groups import choose_group, source_of, strip_from_edit
from mastodon_api.names import OUR_QUOTE_POLICIES, fetch_mentioned, find_unknown, find_user_ids
from mastodon_api.params import Params, without_none
from mastodon_api.presentation import get_accounts, get_tweet, serialize_tweet
from mastodon_api.views.media import find_purpose, read_description, save_description
from mastodon_api.views.scheduled import ScheduledStatus, read_time, serialize_scheduled
from operations.json_types import Attachment, Tweet, warning_of
from tweets import operations as tweets

# Matches an @ that begins a word. It does not match the second @ of a handle, or the @ of an e-mail
# address.
_LEADING_AT_PATTERN = re.compile(r"(?<![A-Za-z0-9_])[@\uff20]")


@endpoint("POST /api/v1/statuses", scope="write:statuses")
def post(call: Call) -> Status | ScheduledStatus:
    params, defaults = call.params, accounts.get_preferences()
    parent_id = params.status_id("in_reply_to_id")
    parent = None if parent_id is None else get_tweet(parent_id)
    chosen_visibility = params.option("visibility", OUR_VISIBILITIES)

    attachments = without_none(
        media_ids=params.ids("media_ids") or None, quote_of=params.status_id("quoted_status_id")
    )
    fields = {"content": "", "language": defaults["language"], **attachments}
    fields |= _read_texts(call, needs_text=not attachments) | without_none(
        poll=_read_poll(params.nested("poll"))
    )
    is_direct = chosen_visibility == MENTIONED
    if is_direct and parent and "group_id" in parent:  # a thread lies wholly in one group
        parent_id = parent = None
    group_id, fields["content"] = choose_group(fields, parent, is_direct=is_direct)
    if group_id:
        visibility = GROUP
    else:
        parent_visibility = parent["visibility"] if parent else ""
        visibility = chosen_visibility or narrowest(defaults["visibility"], parent_visibility)

    is_sensitive = params.flag("sensitive")
    is_sensitive = defaults["sensitive"] if is_sensitive is None else is_sensitive
    fields["sensitive"] = is_sensitive and "media_ids" in fields
    fields |= without_none(quote_policy=_read_quote_policy(params, visibility))
    _check_parent_author_mentioned(call, fields["content"], visibility, parent and parent["author"])
    if not group_id:  # other servers learn nothing of a group, not even whom it mentions
        fetch_mentioned(fields["content"])
    if visibility == MENTIONED:
        _check_reachable(_find_names(fields["content"]))
    _check_allowed_mentions(call, fields["content"], visibility)

    key = without_none(idempotency_key=call.idempotency_key)
    audience: Json = {"group_id": group_id} if group_id else {"visibility": visibility}
    if params.text("scheduled_at"):
        # A default visibility is stored only as an upper bound, because the account may be locked
        # before the status is posted.
        if not (group_id or chosen_visibility):
            audience = {} if visibility == PUBLIC else {"widest_visibility": visibility}
        response = tweets.schedule(
            parts=[fields], reply_to=parent_id, scheduled_at=read_time(params), **audience, **key
        )
        return serialize_scheduled([response["draft"]], call.site)[0]
    write = tweets.post if parent_id is None else partial(tweets.reply, parent_id)
    return serialize_tweet(call, write(**fields, **key, **audience)["tweet"])


@endpoint("PUT /api/v1/statuses/<status:id>", scope="write:statuses")
def edit(call: Call, id: str) -> Status:
    """Edits a status. Apps resend all of it, but only editable fields go to the operation."""
    params, tweet = call.params, _get_own_tweet(call, id)
    descriptions = {
        attributes.id("id"): read_description(attributes)
        for attributes in params.nested_list("media_attributes")
    }
    current_ids, media_ids = [media["id"] for media in tweet["media"]], params.ids("media_ids")
    is_partial = params.clearable("status") is None
    # A form cannot send an empty list, so a complete request without `media_ids` removes the media.
    # A request that has no text, or that has `media_attributes`, keeps them.
    if (descriptions or is_partial) and not (media_ids or params.has_list("media_ids")):
        media_ids = current_ids
    # Apps never see the documents, so they cannot send them back.
    unseen_ids = [
        item["id"]
        for item in tweet["media"]
        if item["kind"] == "file" and item["id"] not in media_ids
    ]
    is_unchanged = media_ids == [id for id in current_ids if id not in unseen_ids]
    media_ids = current_ids if is_unchanged else [*media_ids, *unseen_ids]
    keeps_text = tweet["content"] and is_partial
    needs_text = not (keeps_text or media_ids or tweet["quote_of"])
    changes = {"content_warning": "", **_read_texts(call, needs_text=needs_text)}
    if "content" in changes:
        changes["content"] = strip_from_edit(changes["content"], tweet)
    changes |= _read_sensitive_change(
        params, tweet, changes["content_warning"], has_media=bool(media_ids)
    )
    changes |= without_none(
        poll=_read_new_poll(params, tweet),
        media_ids=None if media_ids == current_ids else media_ids,
    )
    text = str(changes.get("content", tweet["content"]))
    quote_policy = _read_quote_policy(params, tweet["visibility"])
    _check_parent_author_mentioned(
        call, text, tweet["visibility"], _find_parent_author(tweet, text)
    )
    if "group_id" not in tweet:
        fetch_mentioned(text)
    if tweet["visibility"] == MENTIONED:
        _check_reachable(_find_names(text) - _find_names(tweet["content"]))

    # An unused upload gets its alt text first, so that the edit makes only one version.
    for media_id in filter(descriptions.get, set(media_ids) - set(current_ids)):
        if find_purpose(media_id) is None:
            save_description(media_id, descriptions.pop(media_id))
    edited = tweets.edit(id, check_names=True, **changes)["tweet"]
    if quote_policy and quote_policy != edited["quote_policy"]:
        edited = tweets.change_policy(id, quote_policy=quote_policy)["tweet"]
    changed_ids = [media_id for media_id in media_ids if descriptions.get(media_id)]
    updated_media = {
        media_id: save_description(media_id, descriptions[media_id]) for media_id in changed_ids
    }
    # The stored tweet gets the new alt texts asynchronously, so patch them into the response.
    edited["media"] = [
        cast(Attachment, updated_media.get(media["id"], media)) for media in edited["media"]
    ]
    return serialize_tweet(call, edited)


@endpoint("DELETE /api/v1/statuses/<status:id>", scope="write:statuses")
def delete(call: Call, id: str) -> Status:
    """Deletes a status or a repost.

    The response has `text`, with which an app redrafts the status.
    """
    tweet = _get_own_tweet(call, id, may_be_repost=True)
    status = serialize_tweet(call, tweet)
    if "entry_id" in tweet:
        tweets.undo_repost(tweet["id"])
    else:
        tweets.delete(id, delete_media=bool(call.params.flag("delete_media")))
    status["text"] = _text_for_redraft(tweet)
    return status


@endpoint("PUT /api/v1/statuses/<status:id>/interaction_policy", scope="write:statuses")
def change_policy(call: Call, id: str) -> Status:
    """Sets who may quote the status. Without a value, it gets the account's default."""
    policy = _read_quote_policy(call.params) or accounts.get_preferences()["quote_policy"]
    return serialize_tweet(call, tweets.change_policy(id, quote_policy=policy)["tweet"])


@endpoint(
    "POST /api/v1/statuses/<status:id>/quotes/<status:quote_id>/revoke", scope="write:statuses"
)
def revoke_quote(call: Call, id: str, quote_id: str) -> Status:
    """Returns the quote, or the user's own status if they cannot see the quote."""
    tweets.detach_quote(id, quote_id)
    quotes = tweets.look_up_tweets(quote_id)["tweets"]
    return serialize_tweet(call, quotes[0] if quotes else get_tweet(id))


def _get_own_tweet(call: Call, id: str, *, may_be_repost: bool = False) -> Tweet:
    viewer_id, tweet = call.require_user(), get_tweet(id)
    if "entry_id" in tweet and not may_be_repost:
        raise no_such("status")
    reposter = tweet.get("reposted_by")
    if (reposter["id"] if reposter else tweet["user_id"]) != viewer_id:
        raise Forbidden("this status is not yours")
    return tweet


def _read_texts(call: Call, *, needs_text: bool) -> Json:
    """Reads the status's text, content warning and language.

    As on Mastodon, the warning of a status without a text becomes its text.
    """
    params = call.params
    text, warning = params.clearable("status"), params.clearable("spoiler_text")
    if needs_text and warning and not (text or "").strip():
        text, warning = warning, ""
    return without_none(
        content=text and drop_own_host(text, call.site),
        content_warning=warning,
        language=params.language("language") or None,
    )


def _read_sensitive_change(params: Params, tweet: Tweet, warning: str, *, has_media: bool) -> Json:
    """Returns the changes that the parameter `sensitive` asks for.

    In apps, the flag applies only to media. Apps also send the flag back when it was set only
    because the status has a content warning.
    """
    flag = params.flag("sensitive")
    if has_media:
        ignores_flag = warning and (tweet["content_warning"] or not flag)
        return {} if ignores_flag else without_none(sensitive=flag)
    if tweet["media"] or not tweet["sensitive"]:
        return {}
    if warning:
        is_repeated = warning == warning_of(tweet) and not tweet["content_warning"]
        return {"content_warning": ""} if is_repeated else {}
    is_unfolded = (
        flag is False or tweet["content_warning"] or params.clearable("spoiler_text") == ""
    )
    return {"sensitive": False} if is_unfolded else {}


def _read_poll(poll: Params) -> Json | None:
    if not (options := poll.texts("options")):
        return None
    return without_none(
        options=options,
        expires_in=poll.number("expires_in"),
        multiple=poll.flag("multiple"),
        hide_totals=poll.flag("hide_totals"),
    )


def _read_new_poll(params: Params, tweet: Tweet) -> Json | None:
    """Returns the poll of an edit, or None if it is unchanged.

    Saving an unchanged poll again would move its end or erase its votes.

    Apps send a duration with every edit, and one app always sends `hide_totals` as false, so
    neither is treated as a change.
    """
    new_poll, poll = _read_poll(params.nested("poll")), tweet["poll"]
    if (new_poll is None) != (poll is None):
        raise Invalid.of_field("poll", "an edit cannot add or remove a poll")
    if new_poll is None or poll is None:
        return None
    has_same_options = [text.strip() for text in new_poll["options"]] == [
        option["text"] for option in poll["options"]
    ]
    if not has_same_options or new_poll.get("multiple", False) != poll["multiple"]:
        return new_poll | ({"shows_voters": True} if poll["shows_voters"] else {})
    if poll["hide_totals"] or not new_poll.get("hide_totals"):
        return None
    if poll["num_voters"]:
        problem = "cannot change after the first vote, unless the options change too"
        raise Invalid.of_field("poll[hide_totals]", problem)
    return {"options": new_poll["options"], "hide_totals": True}


def _read_quote_policy(params: Params, visibility: str = PUBLIC) -> str | None:
    """Ignores an unknown value for a restricted status, which other users cannot quote anyway."""
    name = params.text("quote_approval_policy")
    if name and name not in OUR_QUOTE_POLICIES and visibility in (PUBLIC, UNLISTED):
        problem = f"must be one of {', '.join(OUR_QUOTE_POLICIES)}"
        raise Invalid.of_field("quote_approval_policy", problem)
    return OUR_QUOTE_POLICIES.get(name or "")


def _check_allowed_mentions(call: Call, text: str, visibility: str) -> None:
    """Refuses mentions of users who are not in `allowed_mentions`, if that parameter is sent.

    An empty list forbids all mentions.
    """
    params, name = call.params, "allowed_mentions"
    if not params.has_list(name) and params.clearable(name) is None:
        return
    allowed = params.ids(name)
    mentioned = tweets.find_mentioned(content=text, visibility=visibility)["users"]
    if unexpected := [user for user in mentioned if user["id"] not in allowed]:
        names = ", ".join(f"@{user['username']}" for user in unexpected)
        account_by_id = get_accounts(unexpected, call.site)
        raise InvalidWithDetails(
            f"{name}: lacks {names}; remove the mention, or allow it",
            unexpected_accounts=[account_by_id[user["id"]] for user in unexpected],
        )


def _check_parent_author_mentioned(
    call: Call, text: str, visibility: str, parent_author: Mapping[str, Any] | None
) -> None:
    """Refuses a restricted reply that does not mention the author of its parent.

    On Mastodon, removing the mention hides the reply from that user. Here the parent's author can
    read every reply, which the sender would not expect.
    """
    if (
        parent_author is None
        or parent_author["id"] == call.viewer_id
        or visibility not in (FOLLOWERS, MENTIONED)
    ):
        return
    names = find_mentioned_names(text)
    if parent_author["username"].lower() in names:
        return
    # The text may have another name of the same user.
    if parent_author["id"] not in find_user_ids(names[:MAX_RECIPIENTS]).values():
        raise Invalid.of_field(
            "status",
            f"must mention @{parent_author['username']}, who can read every reply to their status",
        )


def _check_reachable(names: set[str]) -> None:
    """Refuses a direct message if any of these users cannot receive it.

    The error is the same for a user who blocks the author and for a user who does not exist.
    """
    if len(names) > MAX_RECIPIENTS + 1:
        raise Invalid.of_field("status", f"must mention {MAX_RECIPIENTS} users at most")
    if unknown := find_unknown(names):
        raise Invalid.of_field("status", f"@{min(unknown)} cannot get a message from you")


def _find_parent_author(tweet: Tweet, text: str) -> Json | None:
    """Returns the author of the parent if the new text must mention them.

    A direct message that never mentioned them need not do so while its mentions stay the same.
    """
    users = [
        {"id": mention["user_id"], "username": mention["username"]}
        for mention in tweet["entities"]["mentions"]
    ]
    if _find_names(text) != _find_names(tweet["content"]):
        users += [
            {"id": user["id"], "username": user["username"]} for user in tweet.get("recipients", ())
        ]
        hidden_ids = set(tweet.get("recipient_ids", ())) - {user["id"] for user in users}
        if tweet["parent_user_id"] in hidden_ids:
            problem = "must keep its @names while the answered user is unavailable"
            raise Invalid.of_field("status", problem)
    return next((user for user in users if user["id"] == tweet["parent_user_id"]), None)


def _find_names(text: str) -> set[str]:
    return set(find_mentioned_names(text))


def _text_for_redraft(tweet: Tweet) -> str:
    """Returns the text. A direct message's text is changed to mention exactly its recipients."""
    text = source_of(tweet)
    recipients = [user["username"] for user in tweet.get("recipients", ())]
    if tweet["visibility"] != MENTIONED or _find_names(text) == {
        name.lower() for name in recipients
    }:
        return text
    while words := find_at_words(text, is_restricted=True):  # removing an @ may expose another
        for start, end, _, _ in reversed(words):
            text = text[:start] + _LEADING_AT_PATTERN.sub("", text[start:end]) + text[end:]
    return " ".join([*(f"@{name}" for name in recipients), text])
