"""Reads of the rows of chats. `tweets.chats` applies blocks and mutes."""

from collections import defaultdict
from collections.abc import Collection, Iterable

from django.db.models import F

from common.chat_ids import chat_id_of
from common.errors import no_such
from common.ids import MAX_ID
from grpc_services.clients.tweets import MENTIONED
from tweets.entities import load_mentions
from tweets.models import ChatMember, ChatTweet, Tweet
from tweets.selectors.listings import Listed


def members_of(tweet: Tweet) -> set[int]:
    """Empty if the tweet belongs to no chat: others may see it, or only its author."""
    if tweet.visibility != MENTIONED:
        return set()
    members = {tweet.user_id, tweet.parent_user_id or tweet.user_id}
    members.update(one.user_id for one in load_mentions(tweet.mentions))
    return members if len(members) > 1 else set()


def find_misfiled(tweet_ids: Collection[int], existing: Iterable[Tweet]) -> set[int]:
    """Those of the ids whose `ChatTweet` is missing, wrong or surplus."""
    wanted = {one.id: chat_id_of(members) for one in existing if (members := members_of(one))}
    stored = dict(ChatTweet.objects.filter(id__in=tweet_ids).values_list("id", "chat_id"))
    return {id for id in tweet_ids if wanted.get(id) != stored.get(id)}


def get_membership(chat_id: int, user_id: int) -> ChatMember:
    found = ChatMember.objects.filter(chat_id=chat_id, user_id=user_id).first()
    if found is None:
        raise no_such("conversation")
    return found


def list_memberships(
    user_id: int, *, before_id: int | None = None, limit: int, only_unread: bool = False
) -> list[ChatMember]:
    """The chat with the newest tweet first."""
    rows = ChatMember.objects.filter(user_id=user_id, newest_id__lt=before_id or MAX_ID)
    if only_unread:
        rows = rows.filter(newest_id__gt=F("read_up_to"))
    return list(rows.order_by("-newest_id")[:limit])


def find_written(chat_ids: Collection[int]) -> dict[int, dict[int, int]]:
    """Each member's newest tweet or 0, by chat and member."""
    found: dict[int, dict[int, int]] = defaultdict(dict)
    rows = ChatMember.objects.filter(chat_id__in=chat_ids).order_by("user_id")
    for chat_id, user_id, written_id in rows.values_list("chat_id", "user_id", "written_id"):
        found[chat_id][user_id] = written_id
    return found


def tweets_of(chat_id: int, key: int | None, limit: int) -> list[Listed]:
    rows = ChatTweet.objects.filter(chat_id=chat_id, id__lt=key or MAX_ID).order_by("-id")
    return [Listed(id, id) for id in rows.values_list("id", flat=True)[:limit]]
