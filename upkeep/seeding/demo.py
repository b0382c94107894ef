"""The demo data: people who follow each other, and their tweets of a week."""

import io
import random
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from typing import NamedTuple

from django.conf import settings
from django.contrib.auth.hashers import make_password
from django.core.management.base import CommandError
from rich.progress import Progress

from accounts.auth.demo_password import PASSWORD, email_of
from accounts.models import Application, EmailState, Follow, FormerUsername, User
from common.database.transactions import alias, atomic
from common.default_avatars import COLOURS
from common.ids import created_at
from common.text.mentions import find_mentions
from grpc_services.clients.tweets import Mention
from media import files
from media.models import Media
from messaging import outbox
from messaging.events import TweetCreated, UserDeleted
from messaging.models import OutboxEvent
from notifications.expected import NO_SUBJECT, Key, keys_of
from tweets.models import Bookmark, Like, Tweet
from tweets.text.entities import dump_mentions
from upkeep.program import PROGRAM
from upkeep.seeding import demo_polls, journal
from upkeep.seeding.demo_groups import add_groups
from upkeep.seeding.demo_lists import add_list
from upkeep.seeding.demo_pages import add_site_pages
from upkeep.seeding.demo_reports import add_reports
from upkeep.seeding.rows import (
    add_follows,
    add_likes,
    add_notifications,
    add_reposts,
    add_tweets,
    add_users,
    id_at,
)

TEXT_FILE = Path(__file__).with_name("demo.txt")
_SEED = 2020
_JOINED_AGO = timedelta(days=30)
_FOLLOWED_AGO = timedelta(days=8)
_WRITTEN_WITHIN = timedelta(days=7)

# Each person starts with this many unread notifications.
_UNREAD_COUNT = 3

_PERSON_PATTERN = re.compile(r"@(\w+) \| ([^|]+) \| ([^|]+)(?: \| follows (.+))?")
_HASHTAG_PATTERN = re.compile(r"#(\w+)")
_TWEET_PATTERN = re.compile(r"((?:    )*)(> )?(\w+): (.+)")


@dataclass(frozen=True)
class Person:
    username: str
    display_name: str
    bio: str
    follows: list[str]


@dataclass(frozen=True)
class Thread:
    """A tweet with its replies and quotes, in order."""

    author: str
    content: str
    follow_ups: list[FollowUp] = field(default_factory=list)


class FollowUp(NamedTuple):
    """A reply or a quote."""

    author: str
    content: str
    is_quote: bool
    level: int  # 1 responds to the thread's tweet, 2 to the last follow-up of level 1


def read() -> tuple[list[Person], list[Thread]]:
    people: list[Person] = []
    threads: list[Thread] = []
    for line in TEXT_FILE.read_text("utf-8").splitlines():
        if person := _PERSON_PATTERN.fullmatch(line):
            username, display_name, bio, follows = person.groups()
            people.append(Person(username, display_name, bio, (follows or "").split()))
        elif tweet_match := _TWEET_PATTERN.fullmatch(line):
            indent, is_quote, author, content = tweet_match.groups()
            if level := len(indent) // 4:
                threads[-1].follow_ups.append(FollowUp(author, content, bool(is_quote), level))
            else:
                threads.append(Thread(author, content))
    return people, threads


def is_new_site() -> bool:
    """Returns whether nobody has, had or applied for an account.

    An interrupted seeding leaves the site new, because accounts are committed last.
    """
    if any(model.objects.exists() for model in (User, FormerUsername, Application)):
        return False
    # Earlier versions kept no former usernames.
    events = OutboxEvent.objects.using(alias("accounts"))
    return not events.filter(routing_key=UserDeleted.routing_key).exists()


def refuse_known_admin() -> None:
    """Raises `CommandError` if the demo's public password lets anyone sign in to the admin.

    With ADMIN_TWO_FACTOR there is no risk, because the admin also asks for a one-time code.
    """
    if settings.ADMIN_TWO_FACTOR:
        return
    people, _ = read()
    staff = User.objects.active().filter(is_staff=True, username__in=[p.username for p in people])
    for user in staff:
        if user.check_password(PASSWORD):
            raise CommandError(
                f"{user.username} may use the admin and has the demo's password, which is "
                f"public: listen on 127.0.0.1, or run {PROGRAM} changepassword {user.username}"
            )


def write(now: datetime, progress: Progress, *, with_admin: bool) -> None:
    """Writes the demo in one transaction per database, and cleans up after interrupted runs."""
    # These modules load Pillow, which a start without seeding does not need.
    from upkeep.seeding import demo_documents, demo_images, demo_links

    people, threads = read()
    _refuse_taken(people)
    rng = random.Random(_SEED)  # noqa: S311 not for security
    users = _users(people, now - _JOINED_AGO, rng)
    users["alice"].is_staff = users["alice"].is_superuser = with_admin
    follows = _follows(people, users, now - _FOLLOWED_AGO, rng)
    tweets = _tweets(threads, users, now, rng)
    likes, reposts = _reactions(tweets, list(users.values()), follows, now, rng)
    bookmarks = _bookmarks(likes, rng)

    def write_tweet(author: str, content: str, age: timedelta) -> Tweet:
        return _tweet(users, author, content, id_at(now - age, rng))

    poll_and_messages = demo_polls.make_tweets(write_tweet)
    tweets += poll_and_messages

    task = progress.add_task("demo data", total=6)
    media_rows, contents = demo_images.attach(users, tweets)
    document, document_content = demo_documents.attach(tweets)
    media_rows.append(document)
    links = demo_links.attach(tweets)
    contents |= links.contents | {document.file_key: document_content}
    user_ids = [user.id for user in users.values()]
    with journal.recorded(user_ids, contents) as earlier_ids, atomic("accounts"):
        for key, content in contents.items():
            files.save(key, io.BytesIO(content))
        _remove_uncommitted(earlier_ids, now)
        add_users(list(users.values()))
        add_site_pages()
        progress.advance(task)
        add_follows(follows)
        add_list(users)
        group_posts = add_groups(users, write_tweet)
        progress.advance(task)
        with atomic("tweets"):
            posts = add_tweets(tweets)
            add_tweets(group_posts)
            progress.advance(task)
            add_likes(likes)
            demo_polls.add_votes_and_chat(poll_and_messages, users)
            Bookmark.objects.bulk_create(bookmarks)
            progress.advance(task)
            add_reposts(reposts)
            progress.advance(task)
            with atomic("media"), atomic("notifications"), atomic("moderation"):
                Media.objects.bulk_create(media_rows)
                demo_links.save(links)
                times = _notifications(follows, posts, likes, reposts)
                add_notifications(times, tweets, rng, unread=_UNREAD_COUNT)
                add_reports(users, tweets, now, rng)
                progress.advance(task)


def _remove_uncommitted(user_ids: set[int], now: datetime) -> None:
    """Makes the workers delete these users' rows in the databases of other services."""
    existing_ids = User.objects.filter(id__in=user_ids).values_list("id", flat=True)
    events = [UserDeleted(id=id, at=now) for id in user_ids.difference(existing_ids)]
    outbox.publish(*events, service="accounts")


def _refuse_taken(people: Iterable[Person]) -> None:
    for person in people:
        email = email_of(person.username)
        if User.objects.is_taken(person.username) or User.objects.with_email(email).exists():
            raise CommandError(f"{person.username} or {email} is taken: the demo data needs both")


def _users(people: Iterable[Person], since: datetime, rng: random.Random) -> dict[str, User]:
    password = make_password(PASSWORD)  # slow on purpose, so hashed once
    users: dict[str, User] = {}
    for person in people:
        since += timedelta(minutes=rng.uniform(5, 600))
        # The id chooses the default avatar's colour. Neighbours get distant ones.
        colour = len(users) * 5 % len(COLOURS)
        users[person.username] = User(
            id=id_at(since, rng) // len(COLOURS) * len(COLOURS) + colour,
            username=person.username,
            email=email_of(person.username),
            email_state=EmailState.CONFIRMED,
            password=password,
            display_name=person.display_name,
            bio=person.bio,
            created_at=since,
        )
    return users


def _follows(
    people: Iterable[Person], users: dict[str, User], since: datetime, rng: random.Random
) -> list[Follow]:
    follows: list[Follow] = []
    for person in people:
        for name in person.follows:
            since += timedelta(minutes=rng.uniform(1, 20))
            follows.append(
                Follow(
                    id=id_at(since, rng),
                    follower=users[person.username],
                    following=users[name],
                    created_at=since,
                )
            )
    return follows


def _tweets(
    threads: Iterable[Thread], users: dict[str, User], now: datetime, rng: random.Random
) -> list[Tweet]:
    """Builds the threads. Each starts at a random time, and continues after minutes or hours."""
    tweets: list[Tweet] = []
    for thread in threads:
        at = now - _WRITTEN_WITHIN * rng.uniform(0.01, 1)
        root = _tweet(users, thread.author, thread.content, id_at(at, rng))
        tweets.append(root)
        last_of_level = {0: root}
        for author, content, is_quote, level in thread.follow_ups:
            tweet = last_of_level[level - 1]
            pause = (now - at) * rng.uniform(0.002, 0.1)
            is_same_author = users[author].id == tweet.user_id
            at += min(pause, timedelta(minutes=1)) if is_same_author else pause
            follow_up = last_of_level[level] = _tweet(users, author, content, id_at(at, rng))
            tweets.append(follow_up)
            if is_quote:
                follow_up.quote_of, follow_up.quote_user_id = tweet.id, tweet.user_id
                tweet.num_quotes += 1
            else:
                follow_up.parent_id, follow_up.root_id = tweet.id, root.id
                follow_up.parent_user_id = tweet.user_id
                tweet.num_replies += 1
    return tweets


def _tweet(users: Mapping[str, User], author: str, content: str, id: int) -> Tweet:
    mentions = [
        Mention(user_id=users[name].id, username=name, start=start, end=end)
        for start, end in find_mentions(content)
        if (name := content[start + 1 : end]) in users
    ]
    return Tweet(
        id=id,
        user_id=users[author].id,
        content=content,
        mentions=dump_mentions(mentions),
        created_at=created_at(id),
    )


def _reactions(
    tweets: Iterable[Tweet],
    users: Iterable[User],
    follows: Iterable[Follow],
    now: datetime,
    rng: random.Random,
) -> tuple[list[Like], list[Tweet]]:
    """Builds random likes and reposts.

    A follower likes 30% and reposts 2% of an author's tweets. Other users do so a tenth as often.
    """
    pairs = {(follow.follower_id, follow.following_id) for follow in follows}
    likes: list[Like] = []
    reposts: list[Tweet] = []
    for tweet in tweets:
        for user in users:
            if user.id == tweet.user_id:
                continue
            is_follower = (user.id, tweet.user_id) in pairs
            at = tweet.created_at + (now - tweet.created_at) * rng.uniform(0.01, 0.5)
            if rng.random() < (0.3 if is_follower else 0.03):
                likes.append(Like(tweet=tweet, user_id=user.id, created_at=at))
                tweet.num_likes += 1
            if rng.random() < (0.02 if is_follower else 0.002):
                id = id_at(at, rng)
                reposts.append(
                    Tweet(id=id, user_id=user.id, repost_of=tweet, created_at=created_at(id))
                )
                tweet.num_reposts += 1
    return likes, reposts


def _bookmarks(likes: Iterable[Like], rng: random.Random) -> list[Bookmark]:
    """Bookmarks a third of the liked tweets, in folders named after their first hashtags."""
    return [
        Bookmark(
            id=id_at(like.created_at, rng),
            user_id=like.user_id,
            tweet_id=like.tweet.id,
            folder=tag[1].capitalize()
            if (tag := _HASHTAG_PATTERN.search(like.tweet.content))
            else "",
        )
        for like in likes
        if rng.random() < 0.3
    ]


def _notifications(
    follows: Iterable[Follow],
    posts: Iterable[TweetCreated],
    likes: Iterable[Like],
    reposts: Iterable[Tweet],
) -> dict[Key, datetime]:
    """Returns the times of the notifications that these events lead to."""
    times: dict[Key, datetime] = {}
    for follow in follows:
        key = Key(follow.following_id, "follow", NO_SUBJECT, follow.follower_id)
        times[key] = follow.created_at
    for post in posts:
        times |= dict.fromkeys(keys_of(post), post.created_at)
    for like in likes:
        times[Key(like.tweet.user_id, "like", like.tweet.id, like.user_id)] = like.created_at
    for repost in reposts:
        if tweet := repost.repost_of:
            times[Key(tweet.user_id, "repost", tweet.id, repost.user_id)] = repost.created_at
    return {key: at for key, at in times.items() if key.user_id != key.actor_id}
