"""Deletion of tweets, and of the rows of deleted accounts.

Each request and each queue message deletes a bounded number of rows. A request deletes a tweet and
up to `BATCH_SIZE` of its likes and reposts each, and nearly every tweet has fewer. The worker
deletes the rest in batches. They are invisible until then, since a repost without its original is
never shown.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import datetime
from itertools import batched
from typing import Any

from django.db.models import QuerySet
from django.utils import timezone

from common.database.index_order import newest_of
from common.database.transactions import atomic, execute_with_values
from common.errors import no_such
from common.ids import MAX_ID
from grpc_services.clients.tweets import MENTIONED
from grpc_services.domain.constants import EVERYONE, PUBLIC, UNLISTED
from hydration.invalidate import Change, drop, drop_after_commit
from messaging.events import RemainsSliced, RemovalSliced, TweetDeleted, TweetsAmended
from messaging.outbox import publish, publish_alone
from tweets import permissions, selectors
from tweets.models import (
    AutoDeletion,
    Bookmark,
    ChatMember,
    ChatMute,
    ClosedThread,
    Gap,
    HiddenTrendingTweet,
    Like,
    OpenPoll,
    Origin,
    Pin,
    SensitiveMark,
    ThreadMute,
    Tweet,
    TweetMedia,
    TweetTag,
    TweetVersion,
    Vote,
)
from tweets.models.remote import DELETION_MEMORY, RemoteTweet
from tweets.rules.recipients import recipients_of
from tweets.selectors.versions import list_media_ids
from tweets.services.chats import file_in_chats
from tweets.services.counters import decrement_counter
from tweets.services.drafts.saving import remove_drafts_of
from tweets.services.likes import unlike_locked
from tweets.services.polls import remove_votes
from tweets.services.reposts import delete_entries, undo_reposts_locked
from tweets.text.entities import find_tags

# The maximum number of rows of a kind that one transaction deletes.
BATCH_SIZE = 200
MARK_MODELS = (Bookmark, Pin, ThreadMute)

# Selects the deleted tweets to which rows still refer. A row names a tweet, and the id below which
# its replies count. With `OR EXISTS`, PostgreSQL would read whole tables into a hash.
_HAS_DEPENDENT_ROWS_SQL = """
WITH deleted (id, replies_before) AS ({rows})
SELECT id FROM deleted
WHERE NOT EXISTS (SELECT 1 FROM tweets_tweet WHERE id = deleted.id) AND (
    (SELECT 1 FROM tweets_like WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_tweet WHERE repost_of_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_tweet WHERE parent_id = deleted.id AND id < replies_before LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_bookmark WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_pin WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_vote WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_tweetmedia WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_sensitivemark WHERE tweet_id = deleted.id LIMIT 1) = 1
    OR (SELECT 1 FROM tweets_hiddentrendingtweet WHERE id = deleted.id LIMIT 1) = 1
)
"""
_NO_REPLIES = 0


def delete_tweet(*, tweet_id: int, user_id: int, deletes_media: bool = False) -> None:
    """Deletes one of the user's tweets, and keeps its replies.

    A repost's id raises `NotFound`, so that it cannot be used to delete the original. With
    `deletes_media`, the tweet's uploads cannot be posted again.
    """
    tweet = Tweet.objects.tweets().filter(id=tweet_id).first()
    if tweet is not None and tweet.user_id != user_id:
        selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
        permissions.delete_tweet.check(user_id=user_id, author_id=tweet.user_id)
    if not _remove([tweet_id], by_moderator=False, deletes_media=deletes_media):
        raise no_such("tweet")


def remove_tweets(tweet_ids: Collection[int], *, by_moderator: bool = False) -> int:
    """Deletes tweets of any author, in batches. Returns the number that existed."""
    batches = batched(sorted(set(tweet_ids), reverse=True), BATCH_SIZE)
    return sum(_remove(batch, by_moderator) for batch in batches)


def delete_dependent_rows(
    authors: Mapping[int, int], batches: int, replies_before: int = MAX_ID
) -> None:
    """Deletes the likes and reposts of deleted tweets, and drops their cached replies.

    Otherwise a cached reply would still say that its parent exists. `authors` maps tweets to their
    authors; tweets that exist are skipped. After `batches` batches, it publishes events that
    continue the work.
    """
    authors_of_deleted = _keep_with_dependent_rows(authors, replies_before)
    if not authors_of_deleted:
        return
    # A waiting event may come from an earlier version, which deleted the tweet without these rows.
    TweetMedia.objects.filter(tweet_id__in=list(authors_of_deleted)).delete()
    SensitiveMark.objects.filter(tweet_id__in=list(authors_of_deleted)).delete()
    HiddenTrendingTweet.objects.filter(id__in=list(authors_of_deleted)).delete()
    replies_before = _drop_replies(list(authors_of_deleted), batches, replies_before)
    if _delete_reactions(authors_of_deleted, batches) or replies_before:
        _publish_remaining_work(
            authors_of_deleted, replies_before or 1
        )  # an id in an event must not be 0


def _keep_with_dependent_rows(authors: Mapping[int, int], replies_before: int) -> dict[int, int]:
    """Keeps the tweets that are deleted and have such rows. Most have none, and need no queries."""
    rows = [(id, replies_before) for id in authors]
    found_rows = execute_with_values("tweets", _HAS_DEPENDENT_ROWS_SQL, rows)
    return {id: authors[id] for (id,) in found_rows}


def _drop_replies(parent_ids: Collection[int], batches: int, before_id: int) -> int:
    """Invalidates the cached replies to these tweets, newest first, in up to `batches` batches.

    Returns the `before_id` with which to continue, or 0 if all replies are done.
    """
    for _ in range(batches):
        replies = Tweet.objects.filter(parent_id__in=parent_ids, id__lt=before_id)
        ids = list(replies.order_by("-id").values_list("id", flat=True)[:BATCH_SIZE])
        drop(Change(entries=ids))
        if len(ids) < BATCH_SIZE:
            return 0
        before_id = ids[-1]
    return before_id


def _delete_reactions(authors: Mapping[int, int], batches: int) -> bool:
    """Deletes likes, reposts and marks of the tweets. Returns whether some may be left."""
    for _ in range(batches):
        with atomic("tweets"):
            if not _delete_reaction_batch(authors):
                return False
    return True


def remove_user(user_id: int) -> None:
    """Deletes the user's tweets, reposts and likes. A repeated call resumes an interrupted one."""
    while remove_user_batch(user_id):
        pass


def remove_user_batch(user_id: int) -> bool:
    """Deletes a batch of the user's tweets, likes or marks. Returns False if nothing is left.

    The counters of others' tweets are exact after each batch. Likes and reposts of deleted tweets
    are left to `delete_dependent_rows`.
    """
    tweets = newest_of(Tweet.objects.tweets(), "user_id", user_id)
    if ids := list(tweets.values_list("id", flat=True)[:BATCH_SIZE]):
        remove_tweets(ids)
        return True
    reposts = Tweet.objects.reposts().filter(user_id=user_id, repost_of__user_id__isnull=False)
    if ids := list(reposts.values_list("repost_of_id", flat=True)[:BATCH_SIZE]):
        remove_reposts(user_id, ids)
        return True
    likes = Like.objects.filter(user_id=user_id, tweet__user_id__isnull=False)
    if ids := list(likes.values_list("tweet_id", flat=True)[:BATCH_SIZE]):
        remove_likes(user_id, ids)
        return True
    if ids := list(
        Vote.objects.filter(user_id=user_id).values_list("tweet_id", flat=True)[:BATCH_SIZE]
    ):
        remove_votes(user_id, ids)
        return True
    if remove_drafts_of(user_id):
        return True
    for model in (*MARK_MODELS, Origin, ChatMember, ChatMute):
        batch = model.objects.filter(user_id=user_id).values_list("id", flat=True)[:BATCH_SIZE]
        if model.objects.filter(id__in=batch).delete()[0]:
            return True
    AutoDeletion.objects.filter(user_id=user_id).delete()
    return False


def remove_reposts(user_id: int, tweet_ids: Collection[int]) -> None:
    with atomic("tweets"):
        undo_reposts_locked(Tweet.objects.lock(tweet_ids), user_id)


def remove_likes(user_id: int, tweet_ids: Collection[int]) -> None:
    with atomic("tweets"):
        unlike_locked(Tweet.objects.lock(tweet_ids), user_id)


def publish_next_removals(user_ids: Collection[int]) -> None:
    """Publishes an event for each deleted account that has rows left."""
    now = timezone.now()
    publish_alone(*(RemovalSliced(user_id=id, at=now) for id in user_ids), service="tweets")


def _publish_remaining_work(authors: Mapping[int, int], replies_before: int) -> None:
    """Publishes an event for each deleted tweet that has likes, reposts or cached replies left."""
    now = timezone.now()
    events = [
        RemainsSliced(tweet_id=id, user_id=author, replies_before=replies_before, at=now)
        for id, author in _keep_with_dependent_rows(authors, replies_before).items()
    ]
    publish_alone(*events, service="tweets")


def _remove(tweet_ids: Collection[int], by_moderator: bool, deletes_media: bool = False) -> int:
    references = Tweet.objects.filter(id__in=tweet_ids).values_list("parent_id", "quote_of")
    referenced_ids = {id for pair in references for id in pair if id is not None}
    with atomic("tweets"):
        locked_tweets = Tweet.objects.lock({*tweet_ids, *referenced_ids})
        tweets = [locked_tweets[id] for id in tweet_ids if id in locked_tweets]
        if not tweets:
            return 0
        removed_ids = [tweet.id for tweet in tweets]
        Tweet.objects.filter(id__in=removed_ids).delete()
        _leave_gaps(tweets)
        ClosedThread.objects.bulk_create(
            ClosedThread(id=tweet.id)
            for tweet in tweets
            if tweet.reply_policy != EVERYONE and tweet.last_reply_id
        )
        if by_moderator:
            prevent_import({tweet.id: tweet.user_id for tweet in tweets})
        file_in_chats([tweet.id for tweet in tweets if tweet.visibility == MENTIONED])
        drop_after_commit("tweets", Change(entries=removed_ids))
        # `parent_deleted` changes in the replies. This invalidates the first batch of them, and the
        # worker invalidates the rest.
        drop_after_commit(
            "tweets", Change(entries=selectors.list_reply_ids(removed_ids, limit=BATCH_SIZE))
        )
        media_ids = list_media_ids(tweets)
        TweetMedia.objects.filter(tweet_id__in=[id for id in media_ids if media_ids[id]]).delete()
        OpenPoll.objects.filter(tweet_id__in=[tweet.id for tweet in tweets if tweet.poll]).delete()
        TweetTag.objects.filter(tweet_id__in=removed_ids).delete()
        TweetVersion.objects.filter(tweet_id__in=removed_ids).delete()
        if remote_ids := [tweet.id for tweet in tweets if tweet.url]:
            sources = RemoteTweet.objects.filter(id__in=remote_ids)
            sources.update(files="", check_at=timezone.now() + DELETION_MEMORY)
            _amend_quotes([tweet.id for tweet in tweets if tweet.url and tweet.num_quotes])
        _decrement_counters([tweet.parent_id for tweet in tweets], "num_replies")
        _decrement_counters([tweet.quote_of for tweet in tweets], "num_quotes")
        authors = {tweet.id: tweet.user_id for tweet in tweets}
        _delete_reaction_batch(_keep_with_dependent_rows(authors, _NO_REPLIES))
        now = timezone.now()
        events = (_event(tweet, now, by_moderator, media_ids[tweet.id]) for tweet in tweets)
        if deletes_media:
            events = (replace(event, discarded_media_ids=event.media_ids or ()) for event in events)
        publish(*events, service="tweets")
    return len(tweets)


def _amend_quotes(remote_ids: Collection[int]) -> None:
    """Has members' quotes of deleted remote posts sent again, because other servers embed them."""
    quotes = Tweet.objects.filter(quote_of__in=remote_ids, url="")
    ids = quotes.filter(visibility__in=(PUBLIC, UNLISTED)).values_list("id", flat=True)
    for batch in batched(list(ids), BATCH_SIZE):
        publish(TweetsAmended(ids=tuple(batch), at=timezone.now()), service="tweets")


def _leave_gaps(tweets: Collection[Tweet]) -> None:
    replies = [tweet for tweet in tweets if tweet.parent_id]
    gaps_below = Gap.objects.filter(parent_id__in=[reply.id for reply in replies])
    above_gaps = set(gaps_below.values_list("parent_id", flat=True).distinct())
    Gap.objects.bulk_create(
        Gap(id=reply.id, parent_id=reply.parent_id, root_id=reply.root_id or reply.parent_id)
        for reply in replies
        if reply.parent_id and (reply.num_replies or reply.id in above_gaps)
    )


def prevent_import(authors: Mapping[int, int]) -> None:
    """Creates `Origin` rows, so that importing an earlier export cannot restore these tweets.

    Imported tweets already have such a row.
    """
    rows = [Origin(id=id, user_id=author, key=str(id), number=0) for id, author in authors.items()]
    Origin.objects.bulk_create(rows, ignore_conflicts=True)


def allow_import(tweet_ids: Collection[int], *, user_id: int) -> None:
    """Undoes `prevent_import` for deleted tweets.

    An existing tweet keeps its `Origin` row, because an import would otherwise duplicate it.
    """
    existing_ids = Tweet.objects.filter(id__in=tweet_ids).values("id")
    Origin.objects.filter(id__in=tweet_ids, user_id=user_id).exclude(id__in=existing_ids).delete()


def _event(
    tweet: Tweet, deleted_at: datetime, by_moderator: bool, media_ids: Collection[int]
) -> TweetDeleted:
    return TweetDeleted(
        id=tweet.id,
        user_id=tweet.user_id,
        deleted_at=deleted_at,
        tags=tuple(find_tags(tweet.content, tweet.visibility)),
        visibility=tweet.visibility,
        mentioned_ids=recipients_of(tweet),
        parent_id=tweet.parent_id,
        parent_user_id=tweet.parent_user_id,
        quote_of=tweet.quote_of,
        quote_user_id=tweet.quote_user_id,
        deleted_by="moderator" if by_moderator else "author",
        media_ids=tuple(media_ids),
        is_remote=bool(tweet.url),
        group_id=tweet.group_id,
    )


def _decrement_counters(tweet_ids: Iterable[int | None], counter: selectors.Counter) -> None:
    decrements = Counter(id for id in tweet_ids if id is not None)
    for number in set(decrements.values()):
        decrement_counter([id for id in decrements if decrements[id] == number], counter, number)


def _delete_reaction_batch(authors: Mapping[int, int]) -> bool:
    """Deletes a batch, skipping locked rows. Returns whether there may be more."""
    likes = Like.objects.filter(tweet_id__in=list(authors)).select_for_update(skip_locked=True)
    like_ids = list(likes.values_list("id", flat=True)[:BATCH_SIZE])
    Like.objects.filter(id__in=like_ids).delete()
    reposts = Tweet.objects.filter(repost_of__in=list(authors)).select_for_update(skip_locked=True)
    entries = list(reposts[:BATCH_SIZE])
    delete_entries(entries, authors)
    counts = [len(like_ids), len(entries)]
    for marks in _marks_of(authors):
        ids = list(
            marks.select_for_update(skip_locked=True).values_list("id", flat=True)[:BATCH_SIZE]
        )
        marks.model.objects.filter(id__in=ids).delete()
        counts.append(len(ids))
    return BATCH_SIZE in counts


def _marks_of(tweet_ids: Collection[int]) -> list[QuerySet[Any]]:
    """Selects the bookmarks, pins and votes of deleted tweets.

    Thread mutes are not included, because a thread can continue without its first tweet.
    """
    return [model.objects.filter(tweet_id__in=tweet_ids) for model in (Bookmark, Pin, Vote)]
