"""Writes events to the log of live updates, for the clients whom they concern.

Fan-out writes the new entries of timelines (`feed.announcing`), because it knows which timelines
got them. The handlers here write all other records. They do nothing while nobody is connected.
"""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Sequence
from dataclasses import replace
from functools import wraps
from typing import Any

from common.live import counting, presence
from common.live.log import (
    DELETED,
    EDITED,
    EVERYTHING,
    FOLLOW_REQUEST,
    HIDDEN,
    HOME,
    MUTED,
    NOTHING_LOST,
    NOTIFICATIONS,
    PUBLIC,
    RESET,
    THREADS,
    TWEET,
    Record,
    append,
    reset_clients_on_outage,
)
from common.text.tags import hashtags
from grpc_services.clients import accounts, groups, tag_follows, tweets
from grpc_services.domain.audiences import facts_of
from messaging.events import (
    DomainBlockChanged,
    FiltersChanged,
    FollowAccepted,
    FollowRefused,
    FollowRequested,
    ImagesChanged,
    PollEnded,
    PollVoted,
    PreviewChanged,
    QuoteAttached,
    QuoteDetached,
    TweetCreated,
    TweetDeleted,
    TweetEdited,
    TweetLiked,
    TweetReposted,
    TweetUnliked,
    TweetUnreposted,
    UserBlocked,
    UserDeleted,
    UserMuted,
    UserSuspended,
    UserUnblocked,
    UserUnmuted,
)
from messaging.worker import Handler, Worker

_FindRecords = Callable[[Any], Iterator[Record]]

# A user who gets more follow requests than this at once is told to reload the list instead.
_MAX_FOLLOW_REQUESTS = 10


def _appends_records(find_records: _FindRecords) -> Handler:
    """Turns a generator of records into a handler that appends them to the log."""

    @wraps(find_records)
    def handle(events: Sequence[Any]) -> None:
        with reset_clients_on_outage():
            if presence.is_anyone_connected():
                append(find_records(events))

    return handle


# Tweets


@_appends_records
def add_tweets(events: Sequence[TweetCreated]) -> Iterator[Record]:
    """Announces tweets to the clients that view public tweets, a hashtag, a thread or a list."""
    _note_replied_and_quoted(events)
    topics_by_id = {event.id: _list_topics(event, hashtags(event.content)) for event in events}
    subscribed_topics = set(
        presence.find_subscribed(
            {topic for tweet_topics in topics_by_id.values() for topic in tweet_topics}
        )
    )
    for id, tweet_topics in topics_by_id.items():
        if record_topics := tuple(topic for topic in tweet_topics if topic in subscribed_topics):
            yield Record(event=TWEET, subject_id=id, topics=record_topics)


@_appends_records
def edit_tweets(events: Sequence[TweetEdited]) -> Iterator[Record]:
    """Announces edits. Users who may no longer see the tweet get a deletion."""
    changed_tags: defaultdict[int, set[str]] = defaultdict(set)
    unmentioned_ids: defaultdict[int, set[int]] = defaultdict(set)
    for event in events:
        changed_tags[event.id].update(event.changed_tags)
        unmentioned_ids[event.id].update(event.unmentioned_ids)
    yield from _list_edits(changed_tags, unmentioned_ids)


@_appends_records
def change_images(events: Sequence[ImagesChanged]) -> Iterator[Record]:
    """Makes clients show the posts anew, as they do after an edit."""
    no_changes: dict[int, set[Any]] = {event.tweet_id: set() for event in events}
    yield from _list_edits(no_changes, no_changes)


@_appends_records
def change_quotes(events: Sequence[QuoteAttached | QuoteDetached]) -> Iterator[Record]:
    counting.note_changed({event.quote_of for event in events})
    yield from _list_edits({event.id: set() for event in events}, defaultdict(set))


def _list_edits(
    changed_tags: dict[int, set[str]], unmentioned_ids: dict[int, set[int]]
) -> Iterator[Record]:
    edited_tweets = tweets.get_tweets(changed_tags)
    tags_by_id = {
        tweet.id: changed_tags[tweet.id].union(hashtags(tweet.content)) for tweet in edited_tweets
    }
    readers = _Readers(edited_tweets, set().union(*tags_by_id.values()))
    for tweet in edited_tweets:
        tags = tags_by_id[tweet.id]
        topics = (*_list_topics(tweet, tags), *_tweet_topics(tweet.id))
        yield Record(event=EDITED, subject_id=tweet.id, topics=topics)
        yield _home_record(EDITED, tweet.id, readers.of_tweet(tweet, tags))
        allowed_ids = readers.find_allowed(tweet)
        if allowed_ids is not None and facts_of(tweet.visibility).admits_recipients:
            excluded_ids = sorted(unmentioned_ids[tweet.id].difference(allowed_ids))
            yield Record(
                event=DELETED, subject_id=tweet.id, topics=(HOME, *topics), user_ids=excluded_ids
            )


@_appends_records
def delete_tweets(events: Sequence[TweetDeleted]) -> Iterator[Record]:
    _note_replied_and_quoted(events)
    readers = _Readers(events, {tag for event in events for tag in event.tags})
    for event in events:
        topics = (*_list_topics(event, event.tags), *_tweet_topics(event.id))
        users = readers.find_allowed(event)
        yield Record(event=DELETED, subject_id=event.id, topics=topics, user_ids=users)
        yield _home_record(DELETED, event.id, readers.of_tweet(event, event.tags))


@_appends_records
def delete_reposts(events: Sequence[TweetUnreposted]) -> Iterator[Record]:
    counting.note_changed({event.tweet_id for event in events})
    readers = _Readers(events)
    for event in events:
        yield _home_record(DELETED, event.id, readers.of_author(event.user_id))


def note_count_changes(
    events: Sequence[
        TweetLiked | TweetUnliked | TweetReposted | PollVoted | PollEnded | PreviewChanged
    ],
) -> None:
    with reset_clients_on_outage():
        if presence.is_anyone_connected():
            counting.note_changed({event.tweet_id for event in events})


def _note_replied_and_quoted(events: Sequence[TweetCreated] | Sequence[TweetDeleted]) -> None:
    """Notes the tweets whose replies or quotes changed."""
    counting.note_changed(
        {id for event in events for id in (event.parent_id, event.quote_of) if id}
    )


def _list_topics(
    tweet: tweets.Tweet | TweetCreated | TweetDeleted, tags: Collection[str]
) -> list[str]:
    """Returns the topics of the lists that show the tweet."""
    is_remote = bool(tweet.url) if isinstance(tweet, tweets.Tweet) else tweet.is_remote
    is_orphan = isinstance(tweet, TweetCreated) and tweet.has_missing_parent
    topics = []
    if tweet.visibility == tweets.PUBLIC:
        topics = [f"tag:{tag}" for tag in tags]
    if tweet.visibility == tweets.PUBLIC and not is_remote:
        if tweet.parent_id is None:
            topics.append(PUBLIC)
        elif tweet.parent_user_id == tweet.user_id:
            topics.append(THREADS)
    if tweet.parent_id is not None:
        topics.append(f"tweet:{tweet.parent_id}")
    if facts_of(tweet.visibility).reaches_followers and not is_orphan:
        topics.append(f"author:{tweet.user_id}")
    return topics


def _home_record(event: str, entry_id: int, user_ids: Collection[int]) -> Record:
    return Record(event=event, subject_id=entry_id, topics=(HOME,), user_ids=sorted(user_ids))


def _tweet_topics(tweet_id: int) -> tuple[str, str]:
    """Returns the topics of clients that show the tweet."""
    return f"tweet:{tweet_id}", f"watch:{tweet_id}"


class _Readers:
    """The connected users whose timelines have certain tweets.

    One call fetches the followers of all authors. For an author with more than 10,000, another call
    asks which of the connected users are followers.
    """

    def __init__(
        self,
        entries: Collection[tweets.Tweet | TweetDeleted | TweetUnreposted],
        tags: Collection[str] = (),
    ) -> None:
        posts = [entry for entry in entries if not isinstance(entry, TweetUnreposted)]
        self._members = groups.get_member_ids({post.group_id for post in posts if post.group_id})
        self._connected = presence.find_all_connected()
        self._followed_tags = tag_follows.find_followed_tags(tags)
        self._followers: dict[int, set[int]] = {}
        author_ids = {entry.user_id for entry in entries}
        for author_id, page in accounts.iter_first_follower_ids(author_ids):
            self._followers[author_id] = (
                self._connected.intersection(page.items)
                if page.next is None
                else accounts.find_followers(author_id, among=self._connected)
            )

    def of_author(self, user_id: int) -> set[int]:
        return self._followers[user_id] | self._connected.intersection([user_id])

    def of_tweet(self, tweet: tweets.Tweet | TweetDeleted, tags: Collection[str]) -> set[int]:
        """Returns the tweet's connected readers. `tags` are its current and former hashtags."""
        if not facts_of(tweet.visibility).reaches_followers:
            return self._of_recipients(tweet)
        user_ids = self.of_author(tweet.user_id)
        if tweet.visibility == tweets.PUBLIC:
            user_ids = user_ids | tag_follows.find_tag_followers(
                self._followed_tags.intersection(tags), among=self._connected
            )
        return user_ids

    def find_allowed(self, tweet: tweets.Tweet | TweetDeleted) -> list[int] | None:
        """Returns the connected users who could see the tweet, or None if everyone could.

        Other users must not get the deletion event, which would reveal that the tweet existed.
        """
        if facts_of(tweet.visibility).is_unrestricted:
            return None
        return sorted(self.of_tweet(tweet, ()) | self._of_recipients(tweet))

    def _of_recipients(self, tweet: tweets.Tweet | TweetDeleted) -> set[int]:
        """Returns the group's members, or the author and the recipients, if they are connected."""
        if tweet.group_id:
            return self._connected.intersection(self._members.get(tweet.group_id, ()))
        if not facts_of(tweet.visibility).admits_recipients:
            return set()
        return self._connected.intersection([tweet.user_id, *tweet.mentioned_ids])


# People


def _only_connected(find_records: _FindRecords) -> _FindRecords:
    """Wraps a generator of records, and removes users who are not connected from each record."""

    @wraps(find_records)
    def find(events: Sequence[Any]) -> Iterator[Record]:
        records = list(find_records(events))
        connected_ids = presence.find_connected(
            {id for record in records for id in record.user_ids or ()}
        )
        for record in records:
            yield replace(
                record, user_ids=[id for id in record.user_ids or () if id in connected_ids]
            )

    return find


@_appends_records
@_only_connected
def announce_follow_requests(
    events: Sequence[FollowRequested] | Sequence[FollowAccepted] | Sequence[FollowRefused],
) -> Iterator[Record]:
    """Announces new, accepted and refused follow requests.

    If a user has many, it sends one reset instead, because unlocking an account may accept
    thousands.
    """
    followers: defaultdict[int, list[int]] = defaultdict(list)
    for event in events:
        followers[event.following_id].append(event.follower_id)
    for user_id, follower_ids in followers.items():
        if len(follower_ids) > _MAX_FOLLOW_REQUESTS:
            yield _reset_record([user_id], NOTIFICATIONS)
        else:
            for id in follower_ids:
                yield Record(
                    event=FOLLOW_REQUEST, subject_id=id, topics=(NOTIFICATIONS,), user_ids=[user_id]
                )


@_appends_records
@_only_connected
def hide_people(events: Sequence[UserBlocked] | Sequence[UserMuted]) -> Iterator[Record]:
    """Tells clients to hide the users whom their viewer has just blocked or muted.

    The blocked user gets only a reset, which does not reveal who blocked them.
    """
    for event in events:
        if isinstance(event, UserMuted):
            yield _hidden_record(event.muted_id, event.user_id, event=MUTED)
        else:
            yield _hidden_record(event.blocked_id, event.user_id)
            yield _reset_record([event.blocked_id])


def _hidden_record(person_id: int, viewer_id: int, *, event: str = HIDDEN) -> Record:
    return Record(event=event, subject_id=person_id, topics=(EVERYTHING,), user_ids=[viewer_id])


@_appends_records
@_only_connected
def unhide_people(events: Sequence[UserUnblocked] | Sequence[UserUnmuted]) -> Iterator[Record]:
    for event in events:
        users = [event.user_id]
        if isinstance(event, UserUnblocked):
            users = sorted({event.user_id, event.blocked_id})
        yield _reset_record(users)


@_appends_records
@_only_connected
def reapply_filters(events: Sequence[FiltersChanged]) -> Iterator[Record]:
    yield _reset_record(sorted({event.user_id for event in events}))


@_appends_records
@_only_connected
def apply_domain_blocks(events: Sequence[DomainBlockChanged]) -> Iterator[Record]:
    if user_ids := {id for event in events if not event.is_continued for id in event.user_ids}:
        yield _reset_record(sorted(user_ids))


def _reset_record(user_ids: Sequence[int], topic: str = EVERYTHING) -> Record:
    return Record(event=RESET, subject_id=NOTHING_LOST, topics=(topic,), user_ids=user_ids)


@_appends_records
def hide_accounts(events: Sequence[UserSuspended] | Sequence[UserDeleted]) -> Iterator[Record]:
    for event in events:
        yield Record(event=HIDDEN, subject_id=event.id, topics=(EVERYTHING,))


HANDLERS: dict[str, Handler] = {
    "tweet.created": add_tweets,
    "tweet.edited": edit_tweets,
    "tweet.images_changed": change_images,
    "tweet.deleted": delete_tweets,
    "tweet.liked": note_count_changes,
    "tweet.unliked": note_count_changes,
    "tweet.reposted": note_count_changes,
    "poll.voted": note_count_changes,
    "poll.ended": note_count_changes,
    "tweet.preview_changed": note_count_changes,
    "tweet.quote_attached": change_quotes,
    "tweet.quote_detached": change_quotes,
    "tweet.unreposted": delete_reposts,
    "follow.requested": announce_follow_requests,
    "follow.accepted": announce_follow_requests,
    "follow.refused": announce_follow_requests,
    "user.blocked": hide_people,
    "user.unblocked": unhide_people,
    "user.domain_block_changed": apply_domain_blocks,
    "user.muted": hide_people,
    "user.unmuted": unhide_people,
    "user.filters_changed": reapply_filters,
    "user.suspended": hide_accounts,
    "user.deleted": hide_accounts,
}

WORKER = Worker(queue="live", handlers=HANDLERS)
