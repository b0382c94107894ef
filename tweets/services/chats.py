"""Files tweets in their chats, and marks chats as read.

Edits and deletions file in their transaction. Posting is one statement, so it files afterwards,
and the worker does it again. Writers lock tweets first, then chats in the order of their ids.
"""

from collections.abc import Collection

from django.db.models import OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce, Greatest

from common.chat_ids import chat_id_of
from common.db import atomic, lock
from tweets.models import ChatMember, ChatTweet, Tweet
from tweets.selectors.chats import find_misfiled, get_membership, members_of


def file_in_chats(tweet_ids: Collection[int]) -> None:
    """Makes the chats agree with these tweets, which may be deleted. Idempotent."""
    if not tweet_ids:
        return
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        if misfiled := find_misfiled(tweet_ids, tweets.values()):
            _move(misfiled, [tweets[id] for id in misfiled & tweets.keys()])


def mark_chat_read(*, chat_id: int, user_id: int, up_to: int) -> None:
    """Never backwards, and never beyond the newest tweet."""
    member = get_membership(chat_id, user_id)
    last = min(up_to, member.newest_id)
    ChatMember.objects.filter(id=member.id, read_up_to__lt=last).update(read_up_to=last)


def _move(tweet_ids: Collection[int], existing: Collection[Tweet]) -> None:
    old = ChatTweet.objects.filter(id__in=tweet_ids)
    new, members = [], {}
    for tweet in existing:
        if user_ids := members_of(tweet):
            chat_id = chat_id_of(user_ids)
            members[chat_id] = user_ids
            new.append(ChatTweet(id=tweet.id, user_id=tweet.user_id, chat_id=chat_id))
    chat_ids = sorted({*members, *old.values_list("chat_id", flat=True)})
    for chat_id in chat_ids:
        lock("tweets", f"chat {chat_id}")

    old.delete()
    ChatTweet.objects.bulk_create(new)
    ChatMember.objects.bulk_create(
        (ChatMember(chat_id=id, user_id=user_id) for id in members for user_id in members[id]),
        ignore_conflicts=True,
    )
    _update_members(chat_ids)


def _update_members(chat_ids: Collection[int]) -> None:
    of_chat = ChatTweet.objects.filter(chat_id=OuterRef("chat_id"))
    written = _newest(of_chat.filter(user_id=OuterRef("user_id")))
    members = ChatMember.objects.filter(chat_id__in=chat_ids)
    members.update(
        newest_id=_newest(of_chat), written_id=written, read_up_to=Greatest("read_up_to", written)
    )
    members.filter(newest_id=0).delete()


def _newest(rows: QuerySet[ChatTweet]) -> Coalesce:
    return Coalesce(Subquery(rows.order_by("-id").values("id")[:1]), 0)
