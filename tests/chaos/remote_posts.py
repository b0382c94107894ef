"""Remote people post, edit and delete, and the site must end with what it has acknowledged."""

import random
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

from tests.chaos.deployment import Deployment
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, edit_of
from tests.support.visitors.uploading import noise

_POSTS_SQL = """
SELECT uri, split_part(content, E'\\n', 1),
    (SELECT count(*) FROM tweets_tweetversion WHERE tweet_id = tweet.id)
FROM tweets_tweet tweet WHERE uri <> ''
"""
_IMAGE_SHARE = 0.2


@dataclass
class _Post:
    author: Person
    note: dict[str, Any]
    num_edits: int = 0
    # The texts that the site may end with. None means that it has no such post. A request without
    # a response may or may not have arrived.
    possible_texts: set[str | None] = field(default_factory=lambda: {None})


class RemotePosts:
    def __init__(self, deliver: Callable[[Person, str, Any], bool], rng: random.Random) -> None:
        """`deliver` sends an activity, and returns whether it got a 202."""
        self.acknowledged: Counter[str] = Counter()
        self._deliver, self._rng = deliver, rng
        self._posts: list[_Post] = []
        self._undeleted: list[_Post] = []

    def write(self, author: Person) -> None:
        """Sends a new post of the author, or changes anybody's earlier post."""
        [type] = self._rng.choices(["Create", "Update", "Delete"], weights=[3, 1, 1])
        if type == "Create" or not self._undeleted:
            type, post = "Create", self._create(author)
        else:
            post = self._rng.choice(self._undeleted)
        if type == "Update":
            post.num_edits += 1
            post.note = edit_of(post.note, content=f"Edit {post.num_edits}")
        elif type == "Delete":
            self._undeleted.remove(post)

        if self._deliver(post.author, type, post.note):
            self.acknowledged[f"remote {type}"] += 1
            post.possible_texts.clear()
        post.possible_texts.add(None if type == "Delete" else post.note["content"])

    def find_problems(self, site: Deployment) -> Iterator[str]:
        rows = site.query(_POSTS_SQL)
        for post in self._posts:
            uri = post.note["id"]
            [(text, num_versions), *copies] = [row[1:] for row in rows if row[0] == uri] or [
                (None, 0)
            ]
            if text not in post.possible_texts:
                yield f"{uri} is {text}, and not one of {post.possible_texts}"
            if copies or num_versions > post.num_edits:
                yield f"{uri} was stored or edited too often"

    def _create(self, author: Person) -> _Post:
        post = _Post(author, author.note(f"Remote {len(self._posts)}"))
        if self._rng.random() < _IMAGE_SHARE:
            path = f"/images/{len(self._posts)}"
            author.peer.routes[path] = respond(200, noise(32))
            post.note["attachment"] = {"type": "Image", "url": author.peer.url + path}
        self._posts.append(post)
        self._undeleted.append(post)
        return post
