"""The notifications that should exist, by what tweets and accounts say now."""

from collections.abc import Collection, Iterator, Mapping
from itertools import chain
from typing import NamedTuple

from common.ids import first_id_at
from grpc_services.clients import accounts, drafts, tweets
from grpc_services.clients.accounts import Pair, Relation
from grpc_services.clients.notifications import Kind
from grpc_services.clients.tweets import Marked, Reaction, ReactionKind, ThreadMute, Tweet
from hydration.audiences import load_for_viewers
from hydration.filters import find_filters
from hydration.visibility import People, audience_of
from messaging.events import TweetCreated
from notifications.models import ADDRESSED, NO_CHAT, POSTS, State

# Keys that one call of `find_expected` takes, because RPCs take as many.
BATCH = 1000

REACTIONS: tuple[ReactionKind, ...] = ("like", "repost")
ABOUT_TWEETS: tuple[Kind, ...] = (*REACTIONS, *POSTS)
# The kinds whose actor may be the recipient.
_ABOUT_ONESELF: tuple[Kind, ...] = ("poll", "draft_failed", "moderation", "report")
NO_SUBJECT = 0

# Facts that may hide an actor from the recipient. Reactions of a deleted account need no look-up:
# tweets removes them, each with its event.
_HIDING = ("muting", "blocking", "blocked_by", "suspended")


GroupKey = tuple[int, Kind, int]  # the recipient, kind and subject of a group


class Key(NamedTuple):
    """Identifies a notification."""

    user_id: int  # the recipient
    kind: Kind
    subject_id: int  # see `Group`
    actor_id: int

    @property
    def group(self) -> GroupKey:
        return self.user_id, self.kind, self.subject_id

    @property
    def people(self) -> Pair:
        """The recipient and the actor."""
        return self.user_id, self.actor_id

    @property
    def reaction(self) -> Reaction:
        return self.subject_id, self.actor_id


class Expected(NamedTuple):
    states: dict[Key, State]  # of the notifications that should exist
    chat_ids: dict[Key, int]  # see `Notification.chat_id`


def keys_of(tweet: Tweet | TweetCreated) -> list[Key]:
    """The notifications of a tweet: one for each person, of the most specific kind."""
    people = {*tweet.mentioned_ids, tweet.parent_user_id, tweet.quote_user_id}
    return [
        Key(user_id, kind, tweet.id, tweet.user_id)
        for user_id in people
        if user_id is not None and (kind := _kind_for(user_id, tweet))
    ]


def find_muted(keys: Collection[Key]) -> list[Key]:
    """Those about a tweet whose thread or chat the recipient muted."""
    pairs = {(key.subject_id, key.user_id) for key in keys if key.kind in ABOUT_TWEETS}
    found = tweets.find_thread_mutes([ThreadMute(*pair) for pair in pairs])
    muted = {(mute.tweet_id, mute.user_id) for mute in found}
    return [key for key in keys if (key.subject_id, key.user_id) in muted] if muted else []


def find_expected(keys: Collection[Key]) -> Expected:
    found = _find_tweets(keys)
    return Expected(_find_states(keys, found), _chat_ids_of(keys, found))


def find_chat_ids(keys: Collection[Key]) -> dict[Key, int]:
    """As those of `find_expected`, without a call to accounts."""
    return _chat_ids_of(keys, _find_tweets(keys))


def _find_tweets(keys: Collection[Key]) -> dict[int, Tweet]:
    posts = {key.subject_id for key in keys if key.kind in POSTS}
    return {tweet.id: tweet for tweet in tweets.get_tweets(posts)}


def _chat_ids_of(keys: Collection[Key], found: Mapping[int, Tweet]) -> dict[Key, int]:
    chat_ids = {id: tweet.chat_id for id, tweet in found.items()}
    return {key: chat_ids.get(key.subject_id) or NO_CHAT for key in keys if key.kind in ADDRESSED}


def _find_states(keys: Collection[Key], found: Mapping[int, Tweet]) -> dict[Key, State]:
    are_reactions = all(key.kind in REACTIONS for key in keys)
    relations = accounts.find_relations(
        {key.people for key in keys}, facts=_HIDING if are_reactions else ()
    )
    reasoned = _find_reactions(keys)
    if not are_reactions:
        reasoned = chain(
            reasoned,
            _find_posts(keys, found),
            _find_polls(keys, found),
            _find_failed_drafts(keys),
            # Moderation's log is append-only, so its notifications never lose their reason.
            (key for key in keys if key.kind in ("moderation", "report")),
            _find_follows(keys, relations),
        )
    elif not relations:  # most often nothing hides anybody
        return {key: State.SHOWN for key in reasoned if key.user_id != key.actor_id}
    states = {}
    for key in reasoned:
        relation = relations.get(key.people)
        is_news = key.user_id != key.actor_id or key.kind in _ABOUT_ONESELF
        if is_news and not (relation and relation.deleted):
            # A reaction to a tweet depends on no audience: its recipient wrote the tweet.
            tweet = found.get(key.subject_id) if key.kind in POSTS else None
            states[key] = _state_of(key, relation, tweet)
    return states | dict.fromkeys(_find_filtered(states, relations), State.HIDDEN)


def _find_filtered(keys: Collection[Key], relations: Mapping[Pair, Relation]) -> Iterator[Key]:
    """Those whose tweet a muted word of the recipient hides."""
    filtering = {pair for pair, relation in relations.items() if relation.filtering}
    asked = [key for key in keys if key.kind in POSTS and key.people in filtering]
    readers: dict[int, set[int]] = {}  # by tweet
    for key in asked:
        readers.setdefault(key.subject_id, set()).add(key.user_id)
    found = load_for_viewers(readers)
    filters = find_filters(found)
    for key in asked:
        tweet, own = found.get((key.subject_id, key.user_id)), filters.get(key.user_id)
        if tweet and own and own.hides(tweet, "notifications"):
            yield key


def _state_of(key: Key, relation: Relation | None, tweet: Tweet | None) -> State:
    audience = audience_of(tweet) if tweet else None
    if relation is None and audience is None:
        return State.SHOWN
    if relation and relation.ignoring:
        return State.HIDDEN
    people = People(
        viewer_id=key.user_id,
        users={key.actor_id: None} if relation and relation.suspended else {},
        relations={key.actor_id: relation} if relation else {},
    )
    return State.SHOWN if people.may_see(audience, author_id=key.actor_id) else State.HIDDEN


# Each returns the keys of its kinds whose actor did the thing and has not undone it.


def _find_reactions(keys: Collection[Key]) -> Iterator[Key]:
    for kind in REACTIONS:
        asked = [key for key in keys if key.kind == kind]
        undone = tweets.find_undone(kind, [key.reaction for key in asked])
        yield from (key for key in asked if key.reaction not in undone) if undone else asked


def _find_posts(keys: Collection[Key], found: Mapping[int, Tweet]) -> Iterator[Key]:
    reacted: dict[int, dict[int, Key]] = {}  # keys of edited tweets, by tweet and recipient
    for key in keys:
        tweet = found.get(key.subject_id)
        if tweet and key.kind == "edited":
            reacted.setdefault(tweet.id, {})[key.user_id] = key
        elif tweet and key.kind == _kind_for(key.user_id, tweet):
            yield key
    for tweet_id, by_recipient in reacted.items():
        if edited_at := found[tweet_id].edited_at:
            ids = tweets.find_involved_ids(
                tweet_id, among=by_recipient, before_id=first_id_at(edited_at)
            )
            yield from (by_recipient[id] for id in ids)


def _find_polls(keys: Collection[Key], found: Mapping[int, Tweet]) -> Iterator[Key]:
    """The actor is the poll's author, who is notified, too."""
    ended = {id for id, tweet in found.items() if tweet.poll and tweet.poll.ended}
    asked = {
        Marked(key.subject_id, key.user_id): key
        for key in keys
        if key.kind == "poll" and key.subject_id in ended
    }
    voted = {pair for pair, marks in tweets.find_marks(asked).items() if marks.choices}
    yield from (key for pair, key in asked.items() if pair in voted or key.user_id == key.actor_id)


def _find_failed_drafts(keys: Collection[Key]) -> Iterator[Key]:
    asked = {key.subject_id: key for key in keys if key.kind == "draft_failed"}
    yield from (asked[id] for id in drafts.find_failed(asked))


def _find_follows(keys: Collection[Key], relations: Mapping[Pair, Relation]) -> Iterator[Key]:
    for key in keys:
        relation = relations.get(key.people)
        if relation and (
            (key.kind == "follow" and relation.followed_by)
            or (key.kind == "follow_request" and relation.requested_by)
            or (key.kind == "follow_accepted" and relation.following)
        ):
            yield key


def _kind_for(user_id: int, tweet: Tweet | TweetCreated) -> Kind | None:
    if user_id == tweet.parent_user_id:
        return "reply"
    if user_id == tweet.quote_user_id:
        return "quote"
    return "mention" if user_id in tweet.mentioned_ids else None
