"""Seeds the nodes of a friendship graph as accounts that follow each other and post tweets.

A run can be restarted. It finds an earlier run's users by name, its follows by pair, and its tweets
by ids that are computed from the first user's id.
"""

import html
import random
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import batched
from pathlib import Path

from django.contrib.auth.hashers import make_password
from django.core.management.base import CommandError
from django.db.models import Min
from rich.progress import Progress

from accounts.auth.demo_password import GRAPH_PREFIX, email_of
from accounts.models import Follow, User
from common.database.transactions import atomic
from common.errors import Invalid
from common.ids import created_at, new_ids
from tweets.models import Tweet
from tweets.text.length import check_content
from upkeep.seeding.rows import PASSWORD, add_follows, add_tweets, add_users, id_at

BATCH_SIZE = 500  # rows, each with an event, in one transaction
_SEED = 98
_JOINED_AGO = timedelta(days=30)
_WRITTEN_WITHIN = timedelta(days=28)


@dataclass(frozen=True)
class Graph:
    nodes: list[str]
    edges: list[tuple[str, str]]  # each pair once


def read_graph(path: Path) -> Graph:
    """Reads two node names a line. Duplicate pairs, in either order, and loops are dropped."""
    edges: dict[tuple[str, str], None] = {}
    for number, line in enumerate(_read_lines(path), start=1):
        names = line.split()
        if not names or line.startswith(("#", "%")):
            continue
        if len(names) < 2 or not all(name.isascii() and name.isalnum() for name in names[:2]):
            raise CommandError(f"{path}, line {number}: expected two node names: {line[:80]!r}")
        first, second = sorted(names[:2])
        if first != second:
            edges[first, second] = None
    if not edges:
        raise CommandError(f"{path} holds no edges")
    nodes = {name: None for edge in edges for name in edge}
    return Graph(list(nodes), list(edges))


def read_tweets(path: Path) -> list[str]:
    """Reads one tweet a line. Lines that can't be posted (empty, too long) are dropped."""
    lines = (html.unescape(line) for line in _read_lines(path))
    return [content for line in lines if (content := _find_content(line))]


def _find_content(line: str) -> str | None:
    try:
        return check_content(line)
    except Invalid:
        return None


def write(graph: Graph, contents: Sequence[str], now: datetime, progress: Progress) -> None:
    users = _write_users(graph.nodes, now - _JOINED_AGO, progress)
    _write_follows(graph.edges, users, progress)
    _write_tweets(contents, sorted(users.values()), progress)


def _write_users(nodes: Sequence[str], since: datetime, progress: Progress) -> dict[str, int]:
    """Creates the missing users. Returns all users' ids by node."""
    password = make_password(PASSWORD)  # slow on purpose, so hashed once
    rng = random.Random(_SEED)  # noqa: S311 not for security
    users: dict[str, int] = {}
    for batch in _batches_with_progress(nodes, progress, "users"):
        names = {f"{GRAPH_PREFIX}{node}": node for node in batch}
        with atomic("accounts"):
            existing_users = User.objects.filter(username__in=names).values_list("username", "id")
            users.update({names[name]: id for name, id in existing_users})
            new_users = [
                User(
                    id=id_at(since, rng),
                    username=name,
                    email=email_of(name),
                    password=password,
                    created_at=since,
                )
                for name, node in names.items()
                if node not in users
            ]
            add_users(new_users)
        users.update({names[user.username]: user.id for user in new_users})
    return users


def _write_follows(
    edges: Sequence[tuple[str, str]], users: dict[str, int], progress: Progress
) -> None:
    for batch in _batches_with_progress(edges, progress, "follows", size=BATCH_SIZE // 2):
        pairs = {(users[a], users[b]) for edge in batch for a, b in (edge, edge[::-1])}
        with atomic("accounts"):
            rows = Follow.objects.filter(follower__in={follower for follower, _ in pairs})
            existing_pairs = set(
                rows.filter(following__in={following for _, following in pairs}).values_list(
                    "follower_id", "following_id"
                )
            )
            new_pairs = sorted(pairs - existing_pairs)
            add_follows(list(map(_follow, new_ids(len(new_pairs)), new_pairs, strict=True)))


def _follow(id: int, pair: tuple[int, int]) -> Follow:
    follower_id, following_id = pair
    return Follow(
        id=id, follower_id=follower_id, following_id=following_id, created_at=created_at(id)
    )


def _write_tweets(contents: Sequence[str], authors: Sequence[int], progress: Progress) -> None:
    """Creates the missing tweets. Times and authors are the same in every run."""
    first_joined_at = User.objects.filter(id__in=authors).aggregate(Min("created_at"))[
        "created_at__min"
    ]
    rng = random.Random(_SEED)  # noqa: S311 not for security
    planned_tweets: list[Tweet] = []
    for number, content in enumerate(contents, start=1):
        id = id_at(first_joined_at + _WRITTEN_WITHIN * (number / len(contents)), rng)
        author = rng.choice(authors)
        planned_tweets.append(
            Tweet(id=id, user_id=author, content=content, created_at=created_at(id))
        )
    for batch in _batches_with_progress(planned_tweets, progress, "tweets"):
        with atomic("tweets"):
            ids = [tweet.id for tweet in batch]
            existing_ids = set(Tweet.objects.filter(id__in=ids).values_list("id", flat=True))
            add_tweets([tweet for tweet in batch if tweet.id not in existing_ids])


def _batches_with_progress[T](
    items: Sequence[T], progress: Progress, name: str, size: int = BATCH_SIZE
) -> Iterator[Sequence[T]]:
    task = progress.add_task(name, total=len(items))
    for batch in batched(items, size):
        yield batch
        progress.advance(task, len(batch))


def _read_lines(path: Path) -> list[str]:
    try:
        return path.read_text().splitlines()
    except OSError as error:
        raise CommandError(f"{path} can't be read: {error.strerror}") from None
    except UnicodeDecodeError:
        raise CommandError(f"{path} can't be read: it is not UTF-8") from None
