"""Loads the facts that decide who may reply and quote. `tweets.permissions` has the rules.

Callers check first that the user may see the tweet. A limited tweet costs one call to the accounts
service, so the checks raise `Unavailable` while that is down.
"""

from collections.abc import Callable, Collection, Sequence
from functools import partial
from typing import Any

import orjson
from django.utils.translation import gettext as _

from common.database.index_order import newest_of
from common.errors import Forbidden, Invalid, Unavailable
from grpc_services.clients import accounts
from grpc_services.clients.accounts import Relation
from grpc_services.clients.tweets import MENTIONED, Tweet
from grpc_services.domain.constants import EVERYONE
from grpc_services.domain.group_writers import check_may_write
from hydration.read import load_if_available
from hydration.shapes import Json
from hydration.visibility import NO_RELATION, People
from tweets import models, permissions, selectors
from tweets.selectors.threads import ThreadPosition

_NUM_RECENT_TWEETS = 20


def check_reply(parent: Tweet, *, user_id: int, visibility: str) -> None:
    """Raises `Forbidden` if the thread refuses the user's reply.

    A group takes replies from its members. Elsewhere, direct messages always pass.
    """
    if parent.group_id:
        check_may_write(parent.group_id, user_id=user_id)
        return
    if visibility == MENTIONED:
        return
    root = selectors.find_tweet(parent.root_id) if parent.root_id else parent
    if root is None:
        is_closed = models.ClosedThread.objects.filter(id=parent.root_id or 0).exists()
        permissions.reply_without_first_tweet.check(is_closed=is_closed)
        return
    permissions.reply_in_thread.check(
        policy=root.reply_policy,
        is_author=root.user_id == user_id,
        is_mentioned=any(mention.user_id == user_id for mention in root.entities.mentions),
        relation=NO_RELATION if root.reply_policy == EVERYONE else _get_relation(user_id, root),
    )


def check_quote(tweet: Tweet, *, user_id: int) -> None:
    permissions.share_tweet.check(
        user_id=user_id, author_id=tweet.user_id, visibility=tweet.visibility
    )
    policy = tweet.quote_policy
    relation = _get_relation(user_id, tweet) if policy == "followers" else NO_RELATION
    permissions.quote_tweet.check(
        policy=policy, is_author=tweet.user_id == user_id, relation=relation
    )


def _get_relation(user_id: int, tweet: Tweet) -> Relation:
    if user_id == tweet.user_id:
        return NO_RELATION
    return accounts.get_relations(viewer_id=user_id, user_ids=[tweet.user_id])[tweet.user_id]


def describe_rights(position: ThreadPosition, *, viewer_id: int | None) -> Json:
    """Returns the fields of `GET /tweet/{id}` that say whether the viewer may reply and quote."""
    rights: Json = dict.fromkeys(("may_reply", "may_quote"), viewer_id is not None)
    rights |= dict.fromkeys(("reply_refusal", "quote_refusal"))
    if viewer_id is None or not position.has_limits:
        return rights

    tweet = selectors.get_tweet(position.id)
    checks: dict[str, Callable[..., None]] = {
        "reply": partial(check_reply, visibility=tweet.visibility),
        "quote": check_quote,
    }
    for action, check in checks.items():
        try:
            check(tweet, user_id=viewer_id)
        except Forbidden as error:
            rights |= {f"may_{action}": False, f"{action}_refusal": error.message}
        except Unavailable:
            rights[f"may_{action}"] = None
    return rights


def misplaced_reply_policy() -> Invalid:
    return Invalid.of_field("reply_policy", _("can be set only on the first tweet of a thread"))


def get_default_limits(user_id: int, names: Sequence[str], author: People | None) -> dict[str, Any]:
    """Returns the author's defaults for these policies, leaving out those that are `everyone`.

    During an outage, the defaults may be unknown. It then raises `Unavailable` only if a recent
    tweet has a limit, so that users without limits can go on posting.
    """
    author = author or load_if_available([user_id], viewer_id=user_id)
    if user_id in author.users:
        profile = orjson.loads(author.json_of(user_id)) or {}
        return {name: profile[name] for name in names if name in profile}

    recent_tweets = newest_of(models.Tweet.objects.tweets(), "user_id", user_id)
    rows = recent_tweets.values_list(*names)[:_NUM_RECENT_TWEETS]
    if any(policy != EVERYONE for row in rows for policy in row):
        raise Unavailable.of_backend(
            "accounts is down: choose who may reply and quote, or try again later"
        )
    return {}


def find_in_limited_threads(tweets: Collection[models.Tweet], *, user_id: int) -> set[int]:
    """Returns the ids of the replies whose thread is closed, or limited by another user."""
    root_ids = {tweet.root_id for tweet in tweets if tweet.root_id}
    roots = models.Tweet.objects.filter(id__in=root_ids).exclude(user_id=user_id)
    limited_ids = {
        *roots.exclude(reply_policy=EVERYONE).values_list("id", flat=True),
        *models.ClosedThread.objects.filter(id__in=root_ids).values_list("id", flat=True),
    }
    return {tweet.id for tweet in tweets if tweet.root_id in limited_ids}
