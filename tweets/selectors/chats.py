"""Reads of the rows of chats. `tweets.chats` applies blocks and mutes."""

from collections import defaultdict
from collections.abc import Collection, Iterable

from django.db.models import Exists, F, OuterRef

from common.errors import no_such
from common.ids import MAX_ID
from common.index_order import newest_of
from tweets.models import ChatMember, ChatMute, ChatTweet, Tweet
from tweets.recipients import chat_of, recipients_of
from tweets.selectors.listings import Listed


def find_misfiled(tweet_ids: Collection[int], existing: Iterable[Tweet]) -> set[int]:
    """Those of the ids whose `ChatTweet` is missing, wrong or surplus."""
    wanted = {one.id: chat_of(one) for one in existing}
    stored = dict(ChatTweet.objects.filter(id__in=tweet_ids).values_list("id", "chat_id"))
    return {id for id in tweet_ids if wanted.get(id) != stored.get(id)}


def find_membership(chat_id: int, user_id: int) -> ChatMember | None:
    return ChatMember.objects.filter(chat_id=chat_id, user_id=user_id).first()


def get_membership(chat_id: int, user_id: int) -> ChatMember:
    found = find_membership(chat_id, user_id)
    if found is None:
        raise no_such("conversation")
    return found


def list_memberships(
    user_id: int, *, before_id: int | None = None, limit: int, only_unread: bool = False
) -> list[ChatMember]:
    """The chat with the newest tweet first, without hidden ones. A muted one is never unread."""
    rows = ChatMember.objects.filter(
        user_id=user_id, newest_id__lt=before_id or MAX_ID, newest_id__gt=F("hidden_up_to")
    )
    if only_unread:
        mutes = ChatMute.objects.filter(user_id=user_id, chat_id=OuterRef("chat_id"))
        rows = rows.filter(~Exists(mutes), newest_id__gt=F("read_up_to"))
    return list(rows.order_by("-newest_id")[:limit])


def find_muted(chat_ids: Collection[int], user_id: int) -> set[int]:
    mutes = ChatMute.objects.filter(user_id=user_id, chat_id__in=chat_ids)
    return set(mutes.values_list("chat_id", flat=True))


def find_members(membership: ChatMember) -> set[int]:
    """Also those whose account is deleted, and who therefore have no row."""
    newest = Tweet.objects.filter(id=membership.newest_id).first()
    if newest and chat_of(newest) == membership.chat_id:
        return {newest.user_id, *recipients_of(newest)}
    return set(find_written([membership.chat_id])[membership.chat_id])  # it changed just now


def find_writers(chat_id: int) -> set[int]:
    """The members who have a tweet in the chat."""
    return {id for id, written_id in find_written([chat_id])[chat_id].items() if written_id}


def find_written(chat_ids: Collection[int]) -> dict[int, dict[int, int]]:
    """Each member's newest tweet or 0, by chat and member."""
    found: dict[int, dict[int, int]] = defaultdict(dict)
    rows = ChatMember.objects.filter(chat_id__in=chat_ids).order_by("user_id")
    for chat_id, user_id, written_id in rows.values_list("chat_id", "user_id", "written_id"):
        found[chat_id][user_id] = written_id
    return found


def tweets_of(chat_id: int, key: int | None, limit: int) -> list[Listed]:
    rows = newest_of(ChatTweet.objects.filter(id__lt=key or MAX_ID), "chat_id", chat_id)
    return [Listed(id, id) for id in rows.values_list("id", flat=True)[:limit]]
