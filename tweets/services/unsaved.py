"""Unsaved tweets: new tweets before they have an id and a row."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from common.ids import EPOCH, created_at
from grpc_services.attributes import ATTRIBUTES, AttributeArguments
from grpc_services.clients import media
from grpc_services.clients.tweets import (
    GROUP,
    MENTIONED,
    PUBLIC,
    StoredVisibility,
    Tweet,
    Visibility,
)
from grpc_services.domain.constants import EVERYONE, POLICY_CHOICES, narrowest
from grpc_services.domain.group_writers import check_may_write
from hydration.visibility import People
from tweets import selectors
from tweets.rules import consent, policies
from tweets.rules.addressing import check_documents
from tweets.rules.audience import default_visibility
from tweets.rules.groups import choose_group
from tweets.rules.polls import PollRequest, start_poll
from tweets.text.entities import entities_of, resolve_mentions


class Options(AttributeArguments, total=False):
    """The options of a new tweet besides its content."""

    quote_of: int | None  # a repost's id refers to the original tweet
    visibility: Visibility | None  # None for the default, see `tweets.rules.audience`
    recipient_ids: Sequence[int]  # makes it a direct message
    group_id: int | None  # a reply is in its parent's group by default
    media_ids: list[int]
    poll: PollRequest | None
    without_preview: bool
    # None stands for the author's default.
    reply_policy: str | None
    quote_policy: str | None


def build_unsaved_tweet(
    user_id: int, content: str, parent_id: int | None, options: Options
) -> Tweet:
    """Builds the new tweet from the request alone, as its author sees it, without an id."""
    attributes: dict[str, Any] = {
        name: value for name, value in options.items() if name in ATTRIBUTES
    }
    recipient_ids = options.get("recipient_ids")
    return Tweet(
        id=0,
        user_id=user_id,
        content=content,
        parent_id=parent_id,
        parent_deleted=False,
        num_likes=0,
        num_replies=0,
        num_reposts=0,
        created_at=EPOCH,
        entry_id=0,
        reposted_by_id=None,
        liked=False,
        reposted=False,
        bookmarked=False,
        pinned=False,
        muted=False,
        visibility=MENTIONED if recipient_ids else options.get("visibility") or PUBLIC,
        addressed_ids=tuple(sorted(recipient_ids)) if recipient_ids else None,
        quote_of=options.get("quote_of"),
        poll=start_poll(poll_request) if (poll_request := options.get("poll")) else None,
        is_preview_removed=bool(options.get("without_preview")),
        reply_policy=options.get("reply_policy") or EVERYONE,
        quote_policy=options.get("quote_policy") or EVERYONE,
        **attributes,
    )


def with_id(tweet: Tweet, id: int) -> Tweet:
    """Gives the tweet its id, and the time in that id. A remote post keeps its own time."""
    return replace(
        tweet, id=id, entry_id=id, created_at=tweet.created_at if tweet.url else created_at(id)
    )


def fill_dependent_fields(
    tweet: Tweet, options: Options, author: People | None, *, widest: Visibility = PUBLIC
) -> Tweet:
    """Fills in the fields that depend on other tweets, and on the accounts and media services.

    The tweet's visibility is never wider than `widest`. Every tweet that a member writes passes
    here, so this function enforces who may reply, quote and post to a group.
    """
    user_id, parent = tweet.user_id, None
    if tweet.parent_id is not None:
        if options.get("reply_policy"):
            raise policies.misplaced_reply_policy()
        parent = selectors.get_visible_tweet(tweet.parent_id, viewer_id=user_id)
        consent.check_reaction(user_id, parent)
        tweet = replace(
            tweet,
            parent_id=parent.id,
            parent_user_id=parent.user_id,
            root_id=parent.root_id or parent.id,
            muted=bool(parent.muted),
        )
    if tweet.quote_of is not None:
        quoted = selectors.get_visible_tweet(tweet.quote_of, viewer_id=user_id)
        policies.check_quote(quoted, user_id=user_id)
        tweet = replace(tweet, quote_of=quoted.id, quote_user_id=quoted.user_id)
    if group_id := choose_group(
        options.get("group_id"),
        parent=parent,
        has_visibility=bool(options.get("visibility")),
        has_recipients=bool(tweet.addressed_ids),
    ):
        tweet = replace(tweet, group_id=group_id)
    visibility = _choose_visibility(tweet, options, parent, author, widest)
    if parent:
        policies.check_reply(parent, user_id=user_id, visibility=visibility)
    elif group_id:
        check_may_write(group_id, user_id=user_id)
    tweet = _with_default_policies(tweet, options, author, visibility)
    mention_text = "" if tweet.addressed_ids else tweet.content
    mentions = resolve_mentions(
        mention_text, author_id=user_id, visibility=visibility, parent=parent
    )
    entities = entities_of(tweet.content, mentions)
    if media_ids := options.get("media_ids"):
        tweet = replace(tweet, media=media.claim(media_ids, owner_id=user_id, purpose="tweet"))
    if visibility != tweet.visibility or entities != tweet.entities:  # most tweets need no copy
        tweet = replace(tweet, visibility=visibility, entities=entities)
    check_documents(tweet)
    return tweet


def _choose_visibility(
    tweet: Tweet, options: Options, parent: Tweet | None, author: People | None, widest: Visibility
) -> StoredVisibility:
    if tweet.group_id:
        return GROUP
    visibility = tweet.visibility
    if not (options.get("visibility") or tweet.addressed_ids):
        visibility = default_visibility(tweet.user_id, parent=parent, author=author)
    return visibility if widest == PUBLIC else narrowest(visibility, widest)


def _with_default_policies(
    tweet: Tweet, options: Options, author: People | None, visibility: str
) -> Tweet:
    if visibility in (MENTIONED, GROUP):
        return replace(tweet, reply_policy=EVERYONE, quote_policy=EVERYONE)
    names = ["quote_policy"] if tweet.parent_id else POLICY_CHOICES
    unset_names = [name for name in names if not options.get(name)]
    limits = policies.get_default_limits(tweet.user_id, unset_names, author) if unset_names else {}
    return replace(tweet, **limits) if limits else tweet
