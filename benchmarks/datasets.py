"""Users, follows and tweets with realistic shapes, written to the database directly."""

import html
import random
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings
from django.db import connection
from django.utils import timezone

from accounts.auth import tokens
from accounts.models import Follow, User
from common.ids import RANDOM_BITS, created_at, first_id_at, new_ids
from deploy.local.public_data import find_public_data
from tweets.models import Tweet
from upkeep.seeding import seed_graph
from upkeep.seeding.seed_graph import Graph

_EDGES_FILE = find_public_data("socfb-Reed98/socfb-Reed98.edges")
_TWEETS_FILE = find_public_data("tweets/tweets.txt")
_DEMO_FILE = settings.BASE_DIR / "upkeep" / "seeding" / "demo.txt"

# The size of the generated graph, which replaces the real graph if that is missing.
_USER_COUNT = 962
_FRIENDS_OF_A_NEW_USER = 20
_TWEETS_GENERATED = 4200

FOLLOWER_COUNT = 10_000
AUTHORS_WITH_FOLLOWERS, AUTHORS_WITHOUT_FOLLOWERS = 80, 20
# These authors post alongside the author with a million followers.
_SMALL_AUTHORS, _SMALL_FOLLOWERS = 10, 10
_SEED = 98
# The fraction of tweets that continue their author's last tweet, and the fraction that reply to a
# friend's last tweet.
_THREAD_SHARE, _REPLY_SHARE = 0.1, 0.3
_MAX_TWEET_LENGTH = 140  # in characters; this fits a tweet even if every character counts double


@dataclass(frozen=True, kw_only=True)
class PopularAuthor:
    """One author and 10,000 followers."""

    author_id: int
    follower_ids: Sequence[int]  # ascending

    @classmethod
    def make(cls, size: int = FOLLOWER_COUNT) -> PopularAuthor:
        author, *followers = write_users("popular", size + 1)
        write_follows([(user, author) for user in followers])
        return cls(author_id=author.id, follower_ids=[user.id for user in followers])


@dataclass(frozen=True, kw_only=True)
class RankedAuthors:
    """Authors of whom the nth most popular has 10,000 / n followers, and some without any."""

    follower_ids: Mapping[int, Sequence[int]]  # by author

    @classmethod
    def make(cls, popular: PopularAuthor) -> RankedAuthors:
        users = [User(id=id) for id in popular.follower_ids]
        counts = [FOLLOWER_COUNT // rank for rank in range(1, AUTHORS_WITH_FOLLOWERS + 1)]
        counts += [0] * AUTHORS_WITHOUT_FOLLOWERS
        random.Random(_SEED).shuffle(counts)
        authors = dict(zip(write_users("author", len(counts)), counts, strict=True))
        write_follows([(user, author) for author, n in authors.items() for user in users[:n]])
        return cls(
            follower_ids={author.id: popular.follower_ids[:n] for author, n in authors.items()}
        )


@dataclass(frozen=True, kw_only=True)
class MillionFollowers:
    """An author with a million followers, and ten small authors with ten followers each.

    The million followers have consecutive ids, starting at `before_id + 1`.
    """

    author_id: int
    before_id: int
    size: int
    followers_by_small_author: Mapping[int, Sequence[int]]  # the ids are in ascending order

    @classmethod
    def make(cls, size: int = 1_000_000) -> MillionFollowers:
        [author] = write_users("million", 1)
        before_id = first_id_at(timezone.now() - timedelta(days=31)) // 10**7 * 10**7
        _write_followers(author, before_id, size)
        small = {}
        for number in range(_SMALL_AUTHORS):
            small_author, *followers = write_users(f"small-{number}", _SMALL_FOLLOWERS + 1)
            write_follows([(user, small_author) for user in followers])
            small[small_author.id] = [user.id for user in followers]
        return cls(
            author_id=author.id, before_id=before_id, size=size, followers_by_small_author=small
        )


@dataclass(frozen=True, kw_only=True)
class LargeAccount:
    """A user with as many tweets as followers."""

    user_id: int
    follower_ids: Sequence[int]

    @classmethod
    def make(cls, size: int) -> LargeAccount:
        user, *followers = write_users("large", size + 1)
        write_follows([(follower, user) for follower in followers])
        Tweet.objects.bulk_create(_tweets([user], ["The first snow."] * size), batch_size=2000)
        return cls(user_id=user.id, follower_ids=[follower.id for follower in followers])


@dataclass(frozen=True, kw_only=True)
class HeavyReader:
    """A user who follows many authors with tweets."""

    user_id: int

    @classmethod
    def make(cls, name: str, *, followed: int, tweets: int) -> HeavyReader:
        reader, *authors = write_users(name, followed + 1)
        write_follows([(reader, author) for author in authors])
        contents = ["The first snow."] * tweets
        Tweet.objects.bulk_create(_tweets(authors, contents), batch_size=2000)
        return cls(user_id=reader.id)


@dataclass(frozen=True, kw_only=True)
class SocialGraph:
    """Users who follow each other, with a few tweets each."""

    users: Sequence[User]
    contents: Sequence[str]

    @classmethod
    def make(cls) -> SocialGraph:
        """Inserts the users, follows and tweets, without publishing events."""
        friendships, contents = _graph(), _contents()
        users = write_users("node", len(friendships.nodes))
        user_by_node = dict(zip(friendships.nodes, users, strict=True))
        edges = friendships.edges
        write_follows(
            [(user_by_node[a], user_by_node[b]) for edge in edges for a, b in (edge, edge[::-1])]
        )
        Tweet.objects.bulk_create(_tweets(users, contents), batch_size=2000)
        return cls(users=users, contents=contents)

    def readers(self, count: int) -> list[User]:
        """Returns a repeatable random sample of the users."""
        return random.Random(_SEED).sample(list(self.users), count)

    def make_replies(self) -> Callable[[], object]:
        """Turns some tweets into replies.

        Returns a function that undoes this, because other benchmarks use the same graph.
        """
        rng = random.Random(_SEED)
        friends: dict[int, list[int]] = {user.id: [] for user in self.users}
        for follow in Follow.objects.filter(follower_id__in=friends).order_by("id"):
            friends[follow.follower_id].append(follow.following_id)
        last_tweets: dict[int, Tweet] = {}
        replies = []
        for tweet in Tweet.objects.filter(user_id__in=friends).order_by("id"):
            kind, friend_id = rng.random(), rng.choice(friends[tweet.user_id])
            parent = last_tweets.get(tweet.user_id if kind < _THREAD_SHARE else friend_id)
            if parent and kind < _THREAD_SHARE + _REPLY_SHARE:
                tweet.parent_id, tweet.parent_user_id = parent.id, parent.user_id
                tweet.root_id = parent.root_id or parent.id
                replies.append(tweet)
            last_tweets[tweet.user_id] = tweet
        fields = ["parent_id", "parent_user_id", "root_id"]
        Tweet.objects.bulk_update(replies, fields, batch_size=200)
        reply_rows = Tweet.objects.filter(id__in=[reply.id for reply in replies])
        return lambda: reply_rows.update(**dict.fromkeys(fields))


def token(user: User) -> str:
    return tokens.issue(user).token


def newest_entries(user_id: int, limit: int) -> list[int]:
    """Returns the expected head of the user's feed, read from the database alone."""
    authors = Follow.objects.filter(follower_id=user_id).values_list("following_id", flat=True)
    entries = Tweet.objects.filter(user_id__in=[user_id, *authors]).order_by("-id")
    return list(entries.values_list("id", flat=True)[:limit])


def write_tweets(author_ids: Iterable[int]) -> list[Tweet]:
    """Inserts a new tweet for each author, oldest first, without publishing events."""
    authors = list(author_ids)
    return Tweet.objects.bulk_create(
        [
            Tweet(id=id, user_id=author, content="The first snow.", created_at=created_at(id))
            for id, author in zip(new_ids(len(authors)), authors, strict=True)
        ]
    )


def write_users(name: str, count: int) -> list[User]:
    """Inserts users without passwords, and returns them in order of id."""
    since = timezone.now() - timedelta(days=30)
    rng = random.Random(name)
    ids = [
        first_id_at(since + timedelta(seconds=n)) | rng.getrandbits(RANDOM_BITS)
        for n in range(count)
    ]
    users = [
        User(id=id, username=f"{name}-{n}", email=f"{name}-{n}@example.com", created_at=since)
        for n, id in enumerate(ids)
    ]
    User.objects.bulk_create(users, batch_size=2000)
    return users


def write_follows(pairs: Sequence[tuple[User, User]]) -> None:
    """Inserts (follower, followed) pairs. Skips the counters, which no benchmark reads."""
    now = timezone.now()
    Follow.objects.bulk_create(
        [
            Follow(id=id, follower=follower, following=following, created_at=now)
            for id, (follower, following) in zip(new_ids(len(pairs)), pairs, strict=True)
        ],
        batch_size=5000,
    )
    with connection.cursor() as cursor:  # otherwise autovacuum would analyze during the measurement
        cursor.execute("ANALYZE accounts_user, accounts_follow")


def _write_followers(author: User, before_id: int, size: int) -> None:
    """Inserts the followers with plain SQL, without checking foreign keys."""
    names = {"before": before_id, "author": author.id, "size": size}
    with connection.cursor() as cursor:
        cursor.execute(
            """
            INSERT INTO accounts_user (
                id, username, email, password, display_name, bio, num_tweets, num_followers,
                num_following, created_at, session_epoch, is_staff, is_superuser
            )
            SELECT %(before)s + n, 'follower-' || n, 'follower-' || n || '@example.com', '', '', '',
                0, 0, 1, now(), 0, false, false
            FROM generate_series(1, %(size)s) n
            """,
            names,
        )
        cursor.execute("SET session_replication_role = replica")
        cursor.execute(
            """
            INSERT INTO accounts_follow (id, follower_id, following_id, created_at)
            SELECT %(before)s + n, %(before)s + n, %(author)s, now()
            FROM generate_series(1, %(size)s) n
            """,
            names,
        )
        cursor.execute("SET session_replication_role = DEFAULT")
        cursor.execute("ANALYZE accounts_user, accounts_follow")
    User.objects.filter(id=author.id).update(num_followers=size)


def _tweets(users: Sequence[User], contents: Sequence[str]) -> list[Tweet]:
    """Returns tweets that are spread evenly over four weeks and randomly over the users."""
    rng = random.Random(_SEED)
    since = timezone.now() - timedelta(days=28)
    step = timedelta(days=28) / len(contents)
    ids = [
        first_id_at(since + step * number) | rng.getrandbits(RANDOM_BITS)
        for number in range(len(contents))
    ]
    return [
        Tweet(id=id, user_id=rng.choice(users).id, content=content, created_at=created_at(id))
        for id, content in zip(ids, contents, strict=True)
    ]


def _graph() -> Graph:
    return seed_graph.read_graph(_EDGES_FILE) if _EDGES_FILE else _make_graph()


def _make_graph() -> Graph:
    """Generates a graph by preferential attachment, which yields a power law."""
    rng = random.Random(_SEED)
    ends: list[int] = list(range(_FRIENDS_OF_A_NEW_USER))
    edges: set[tuple[int, int]] = set()
    for user in range(_FRIENDS_OF_A_NEW_USER, _USER_COUNT):
        friends = {rng.choice(ends) for _ in range(_FRIENDS_OF_A_NEW_USER)}
        edges |= {(friend, user) for friend in friends}
        ends += [*friends, *[user] * len(friends)]
    return Graph(
        [str(user) for user in range(_USER_COUNT)], [(str(a), str(b)) for a, b in sorted(edges)]
    )


def _contents() -> list[str]:
    if _TWEETS_FILE:
        lines = [html.unescape(line).strip() for line in _TWEETS_FILE.read_text().splitlines()]
        return [line for line in lines if 0 < len(line) <= _MAX_TWEET_LENGTH]
    lines = [line.partition(": ")[2] for line in _DEMO_FILE.read_text().splitlines()]
    return random.Random(_SEED).choices([line for line in lines if line], k=_TWEETS_GENERATED)
