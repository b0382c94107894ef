"""Reads of the rows of chats. `tweets.chats` applies blocks and mutes."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from functools import cache

from django.db.models import Exists, F, OuterRef

from common.database.index_order import newest_of
from common.database.queries import Param, fetch, to_sql
from common.database.transactions import alias
from common.errors import no_such
from common.ids import MAX_ID
from tweets.models import ChatMember, ChatMute, ChatTweet, Tweet
from tweets.rules.recipients import chat_of, recipients_of
from tweets.selectors.listings import ListedEntry

_MEMBER_COLUMNS = [field.attname for field in ChatMember._meta.concrete_fields]


def find_misfiled(tweet_ids: Collection[int], tweets: Iterable[Tweet]) -> set[int]:
    """Returns the ids whose `ChatTweet` is missing, wrong or surplus."""
    expected_chats = {tweet.id: chat_of(tweet) for tweet in tweets}
    stored_chats = dict(ChatTweet.objects.filter(id__in=tweet_ids).values_list("id", "chat_id"))
    return {id for id in tweet_ids if expected_chats.get(id) != stored_chats.get(id)}


def find_membership(chat_id: int, user_id: int) -> ChatMember | None:
    return ChatMember.objects.filter(chat_id=chat_id, user_id=user_id).first()


def get_membership(chat_id: int, user_id: int) -> ChatMember:
    membership = find_membership(chat_id, user_id)
    if membership is None:
        raise no_such("conversation")
    return membership


def list_memberships(
    user_id: int, *, before_id: int | None = None, limit: int, only_unread: bool = False
) -> list[ChatMember]:
    """Returns the user's chats that are not hidden, newest first. A muted chat is never unread."""
    statement = _select_memberships(only_unread)
    rows = fetch("tweets", statement, user_id=user_id, before_id=before_id or MAX_ID, limit=limit)
    return [ChatMember.from_db(alias("tweets"), _MEMBER_COLUMNS, row) for row in rows]


@cache
def _select_memberships(only_unread: bool) -> str:
    user_id = Param("user_id")
    rows = ChatMember.objects.filter(
        user_id=user_id, newest_id__lt=Param("before_id"), newest_id__gt=F("hidden_up_to")
    )
    if only_unread:
        mutes = ChatMute.objects.filter(user_id=user_id, chat_id=OuterRef("chat_id"))
        rows = rows.filter(~Exists(mutes), newest_id__gt=F("read_up_to"))
    return f"{to_sql(rows.order_by('-newest_id').values_list(*_MEMBER_COLUMNS))} LIMIT %(limit)s"


def find_muted(chat_ids: Collection[int], user_id: int) -> set[int]:
    mutes = ChatMute.objects.filter(user_id=user_id, chat_id__in=chat_ids)
    return set(mutes.values_list("chat_id", flat=True))


def find_hidden_positions(chat_ids: Collection[int], user_id: int) -> dict[int, int]:
    """Returns the id of each chat's newest message at the time when the user last hid it, or 0."""
    rows = ChatMember.objects.filter(user_id=user_id, chat_id__in=chat_ids)
    return dict(rows.values_list("chat_id", "hidden_up_to"))


def find_members(membership: ChatMember) -> set[int]:
    """Returns the chat's members, including deleted accounts, whose `ChatMember` row is gone."""
    newest = Tweet.objects.filter(id=membership.newest_id).first()
    if newest and chat_of(newest) == membership.chat_id:
        return {newest.user_id, *recipients_of(newest)}
    # The newest message was just deleted or moved to another chat, so use the member rows.
    return set(find_newest_by_member([membership.chat_id])[membership.chat_id])


def find_writers(chat_id: int) -> set[int]:
    """Returns the members who have a tweet in the chat."""
    return {
        id for id, written_id in find_newest_by_member([chat_id])[chat_id].items() if written_id
    }


def find_newest_by_member(chat_ids: Collection[int]) -> dict[int, dict[int, int]]:
    """Returns the id of each member's newest tweet, or 0, by chat and member."""
    written_ids: dict[int, dict[int, int]] = defaultdict(dict)
    rows = ChatMember.objects.filter(chat_id__in=chat_ids).order_by("user_id")
    for chat_id, user_id, written_id in rows.values_list("chat_id", "user_id", "written_id"):
        written_ids[chat_id][user_id] = written_id
    return written_ids


def tweets_of(chat_id: int, key: int | None, limit: int) -> list[ListedEntry]:
    rows = newest_of(ChatTweet.objects.filter(id__lt=key or MAX_ID), "chat_id", chat_id)
    return [ListedEntry(id, id) for id in rows.values_list("id", flat=True)[:limit]]
