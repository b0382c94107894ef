"""Assigns direct messages to their chats, and keeps each member's state: read, hidden and muted.

Editing, deleting and posting a thread update the chats in the same transaction. A single message is
posted with one SQL statement, so it is assigned afterwards, and the worker repeats the assignment
in case that step failed. Writers lock tweets first, then chats in the order of their ids.
"""

from collections.abc import Collection

from django.db.models import Exists, F, OuterRef, QuerySet, Subquery
from django.db.models.functions import Coalesce, Least
from django.utils import timezone

from common.database.transactions import atomic, lock
from messaging.events import ChatRead
from messaging.outbox import publish
from tweets.models import ChatMember, ChatMute, ChatTweet, Tweet
from tweets.rules.recipients import chat_of, recipients_of
from tweets.selectors.chats import find_misfiled, get_membership


def file_in_chats(tweet_ids: Collection[int], *, is_scheduled: bool = False) -> None:
    """Assigns these direct messages to their chats, and removes deleted messages. Idempotent.

    Sending a message marks the earlier messages as read for its author, unless `is_scheduled`.
    """
    if not tweet_ids:
        return
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        if misfiled_ids := find_misfiled(tweet_ids, tweets.values()):
            chat_ids = _move(misfiled_ids, [tweets[id] for id in misfiled_ids & tweets.keys()])
            _mark_read_for_authors(chat_ids, misfiled_ids, is_scheduled=is_scheduled)


def mark_chat_read(*, chat_id: int, user_id: int, up_to: int) -> None:
    """Advances the member's read position, never backwards and never beyond the newest tweet."""
    member = get_membership(chat_id, user_id)
    last_id = min(up_to, member.newest_id)
    if last_id > member.read_up_to:
        with atomic("tweets"):
            ChatMember.objects.filter(id=member.id, read_up_to__lt=last_id).update(
                read_up_to=last_id
            )
            publish(_chat_read(member, last_id), service="tweets")


def mark_chat_unread(*, chat_id: int, user_id: int, last_id: int) -> None:
    """Moves the read position back before `last_id`, the newest tweet that the member sees."""
    member = ChatMember.objects.filter(chat_id=chat_id, user_id=user_id)
    member.update(read_up_to=Least("read_up_to", max(last_id - 1, 0)))


def hide_chat(*, chat_id: int, user_id: int, is_hidden: bool) -> None:
    """Hides or unhides the chat. Its next message also unhides it."""
    member = ChatMember.objects.filter(chat_id=chat_id, user_id=user_id)
    member.update(hidden_up_to=F("newest_id") if is_hidden else 0)


def mute_chat(*, chat_id: int, user_id: int, is_muted: bool) -> None:
    if is_muted:
        mute = ChatMute(chat_id=chat_id, user_id=user_id)
        ChatMute.objects.bulk_create([mute], ignore_conflicts=True)
    else:
        ChatMute.objects.filter(chat_id=chat_id, user_id=user_id).delete()


def _move(tweet_ids: Collection[int], tweets: Collection[Tweet]) -> Collection[int]:
    """Moves the tweets to their correct chats. Returns the chats that gained tweets."""
    old_rows = ChatTweet.objects.filter(id__in=tweet_ids)
    new_rows, members = [], {}
    for tweet in tweets:
        if chat_id := chat_of(tweet):
            members[chat_id] = (tweet.user_id, *recipients_of(tweet))
            new_rows.append(ChatTweet(id=tweet.id, user_id=tweet.user_id, chat_id=chat_id))
    chat_ids = sorted({*members, *old_rows.values_list("chat_id", flat=True)})
    for chat_id in chat_ids:
        lock("tweets", f"chat {chat_id}")

    old_rows.delete()
    ChatTweet.objects.bulk_create(new_rows)
    ChatMember.objects.bulk_create(
        (ChatMember(chat_id=id, user_id=user_id) for id in members for user_id in members[id]),
        ignore_conflicts=True,
    )
    rows = ChatMember.objects.filter(chat_id__in=chat_ids)
    rows.update(newest_id=_newest(_of_chat()), written_id=_newest(_of_member()))
    rows.filter(newest_id=0).delete()
    return list(members)


def _mark_read_for_authors(
    chat_ids: Collection[int], tweet_ids: Collection[int], *, is_scheduled: bool
) -> None:
    """Marks the chats as read for the authors of the tweets. `_move` has locked their rows."""
    unread_messages = _of_chat().filter(id__gt=OuterRef("read_up_to"), id__lt=OuterRef("filed_id"))
    authors = (
        ChatMember.objects.filter(chat_id__in=chat_ids)
        .annotate(filed_id=_newest(_of_member().filter(id__in=tweet_ids)))
        .filter(read_up_to__lt=F("filed_id"))
        .annotate(has_unread=Exists(unread_messages.exclude(user_id=OuterRef("user_id"))))
    )
    readers = [author for author in authors if not (is_scheduled and author.has_unread)]
    for author in readers:
        author.read_up_to = author.filed_id
    ChatMember.objects.bulk_update(readers, ["read_up_to"])
    if events := [_chat_read(member, member.read_up_to) for member in readers if member.has_unread]:
        publish(*events, service="tweets")


def _chat_read(member: ChatMember, up_to: int) -> ChatRead:
    return ChatRead(user_id=member.user_id, chat_id=member.chat_id, up_to=up_to, at=timezone.now())


def _of_chat() -> QuerySet[ChatTweet]:
    return ChatTweet.objects.filter(chat_id=OuterRef("chat_id"))


def _of_member() -> QuerySet[ChatTweet]:
    return _of_chat().filter(user_id=OuterRef("user_id"))


def _newest(rows: QuerySet[ChatTweet]) -> Coalesce:
    return Coalesce(Subquery(rows.order_by("-id").values("id")[:1]), 0)
