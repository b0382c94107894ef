"""Fetches the earlier posts of a remote person, or the replies to a remote post."""

from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta

from django.utils import timezone

from federation import permissions
from federation.errors import Dropped, Postponed
from federation.models import Actor, Fill, Job, Refresh
from federation.protocol import collections, uris
from federation.protocol.posts import Post, read_post
from federation.protocol.properties import get_object, get_type, get_uri
from federation.services import refresh_queue, refusals
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, posts
from federation.services.runner import Work
from grpc_services.clients import accounts, remote_tweets, tweets
from grpc_services.clients.remote_tweets import MAX_PINS
from hydration.shapes import Json

MAX_REQUESTS = 200
MAX_PAGES = 5  # of one collection
MAX_PROFILE_POSTS = 20
MAX_NEW_REPLIES = 60
# Nobody waits for an older fill. Skipping it keeps a slow host from filling the queue for hours.
MAX_WAIT = timedelta(minutes=5)


def fill(row: Fill, fetcher: Fetcher) -> Task[None]:
    """Runs once at most, even if the worker dies. The posts that it has stored stay."""
    stored_row, filler = Fill.objects.filter(id=row.id), _Filler(fetcher)
    if row.due_at < timezone.now() - MAX_WAIT:
        stored_row.delete()
        return
    if stored_row.filter(num_failures=0).update(num_failures=1):
        yield from (filler.fill_thread if row.is_post else filler.fill_profile)(row.subject_id)
    stored_row.update(lane_id=Fill.NO_LANE, has_news=filler.has_news)


class _Filler:
    def __init__(self, fetcher: Fetcher) -> None:
        self._fetcher = fetcher
        self.has_news = False

    def fill_profile(self, user_id: int) -> Task[None]:
        person = Actor.objects.filter(id=user_id).first()
        if person is None or accounts.find_hidden([user_id]).user_ids:
            return
        with _skipping_failure(person.uri):
            document = yield from self._fetcher.get_document(person.uri)
            # Somebody who is known only as an author has no notice of their move yet.
            if person.moved_to_uri or get_uri(document, "movedTo"):
                refresh_queue.queue_check(person, Refresh.Subject.PROFILE)
            with _skipping_failure(person.uri):
                yield from self._replace_pins(person, document)
            post_uris = yield from self._list_posts(document, "outbox", MAX_PROFILE_POSTS)
            known_ids = remote_tweets.find_ids(post_uris)
            for uri in reversed(post_uris):  # a reply needs its parent
                if uri not in known_ids:
                    yield from self._add_own_post(person, uri, is_pinned=False)

    def _replace_pins(self, person: Actor, document: Json) -> Task[None]:
        post_uris = yield from self._list_posts(document, "featured", MAX_PINS)
        ids = remote_tweets.find_ids(post_uris)
        for uri in post_uris:
            if uri not in ids and (id := (yield from self._add_own_post(person, uri))):
                ids[uri] = id
        pinned_ids = [ids[uri] for uri in post_uris if uri in ids]
        self.has_news |= remote_tweets.set_pins(pinned_ids, user_id=person.id)

    def _add_own_post(self, person: Actor, uri: str, *, is_pinned: bool = True) -> Task[int]:
        """Returns the post's id, or 0. Only a pinned reply brings its ancestors with it."""
        with _skipping_failure(person.uri):
            if uris.host_of(uri) != person.host:
                raise Dropped("wrong_origin")
            post, _ = yield from self._fetch_post(uri)
            if post.author_uri != person.uri:
                raise Dropped("wrong_origin")
            if is_pinned or not post.parent_uri or _is_known(post.parent_uri):
                return (yield from self._store(post))
        return 0

    def fill_thread(self, tweet_id: int) -> Task[None]:
        for tweet in tweets.get_tweets([tweet_id]):
            # A restricted post is a 404 for the site, which would look like its deletion.
            if permissions.fill_thread.allows(
                is_remote=bool(tweet.uri), visibility=tweet.visibility
            ):
                with _skipping_failure(tweet.uri):
                    yield from self._refresh_and_add_replies(tweet)

    def _refresh_and_add_replies(self, tweet: tweets.Tweet) -> Task[None]:
        document = yield from self._fetcher.find_document(tweet.uri)
        if document is None:
            remote_tweets.delete_tweet(tweet.uri, user_id=tweet.user_id)
            return
        post = read_post(document)
        author = yield from actors.resolve(post.author_uri, self._fetcher)
        yield from posts.store(post, author, self._fetcher, is_wanted=True)
        self.has_news = tweets.get_tweets([tweet.id]) != [tweet]
        yield from self._add_replies(post, document)

    def _add_replies(self, post: Post, document: Json) -> Task[None]:
        """Goes level by level. It looks below a known reply only when no new one is left."""
        parents, num_new = deque([(post, document)]), 0
        known_uris: deque[str] = deque()
        while (parents or known_uris) and num_new < MAX_NEW_REPLIES:
            if not parents:
                if self._fetcher.is_exhausted:
                    return
                with _skipping_failure(uri := known_uris.popleft()):
                    parents.append((yield from self._fetch_post(uri)))
                continue
            parent, document = parents.popleft()
            reply_uris: list[str] = []
            with _skipping_failure(parent.uri):
                reply_uris = yield from self._list_posts(document, "replies")
            known_ids = remote_tweets.find_ids(reply_uris)
            known_uris += _list_open(parent, known_ids)
            for uri in reply_uris:
                if uri in known_ids or uris.host_of(uri) == uris.own_host():
                    continue
                if num_new == MAX_NEW_REPLIES or self._fetcher.is_exhausted:
                    return
                with _skipping_failure(parent.uri):
                    parents.append((yield from self._add_reply(parent, uri)))
                    num_new += 1

    def _add_reply(self, parent: Post, uri: str) -> Task[tuple[Post, Json]]:
        reply, document = yield from self._fetch_post(uri)
        if reply.parent_uri not in (parent.uri, parent.url):
            raise Dropped("wrong_origin")
        yield from self._store(reply._replace(parent_uri=parent.uri))
        return reply, document

    def _fetch_post(self, uri: str) -> Task[tuple[Post, Json]]:
        """Fetches a public or unlisted post at its own id. `uri` may be that of its `Create`."""
        document = yield from self._fetcher.get_document(uri)
        if get_type(document, ["Create"]):
            document = yield from self._fetcher.get_document(get_uri(document, "object"))
        post = read_post(document)
        if post.is_restricted:
            raise Dropped("restricted")
        return post, document

    def _store(self, post: Post) -> Task[int]:
        author = yield from actors.resolve(post.author_uri, self._fetcher)
        id = yield from posts.store(post, author, self._fetcher, is_wanted=True)
        self.has_news = True
        return id

    def _list_posts(self, owner: Json, name: str, limit: int | None = None) -> Task[list[str]]:
        """Returns the ids in the owner's collection. Raises if it fails before the first id."""
        owner_uri, page = get_uri(owner, "id"), get_object(owner, name)
        post_uris: dict[str, None] = {}
        seen_urls: set[str] = set()
        for _ in range(1 + MAX_PAGES):  # the collection itself, and its pages
            url = collections.url_of(page)
            if limit and len(post_uris) >= limit:
                break
            if collections.is_link(page):
                if not url or url in seen_urls:
                    break
                seen_urls.add(url)
                try:
                    page = yield from self._fetcher.get_page(url, host=uris.host_of(owner_uri))
                except (Dropped, Postponed) as error:
                    if not post_uris:
                        raise
                    _count(error, owner_uri)
                    break
            post_uris |= dict.fromkeys(collections.list_post_uris(page))
            page = collections.find_next(page)
        return [*post_uris][:limit]


def _list_open(parent: Post, ids: dict[str, int]) -> list[str]:
    """Returns those of the stored posts that answer the parent, and are public or unlisted."""
    known_parent = remote_tweets.find_post(parent.uri) if ids else None
    return [
        reply.uri
        for reply in tweets.get_tweets(ids.values())
        if known_parent
        and reply.parent_id == known_parent.id
        and permissions.fill_thread.allows(is_remote=True, visibility=reply.visibility)
    ]


def _is_known(uri: str) -> bool:
    return bool(uris.find_tweet_id(uri) or remote_tweets.find_post(uri))


@contextmanager
def _skipping_failure(owner_uri: str) -> Iterator[None]:
    try:
        yield
    except (Dropped, Postponed) as error:
        _count(error, owner_uri)


def _count(error: Dropped | Postponed, owner_uri: str) -> None:
    """Counts bad input for the host that has listed it. Deleted posts and limits are normal."""
    if isinstance(error, Dropped) and error.reason not in ("not_found", "too_many_requests"):
        refusals.count(uris.host_of(owner_uri), error.reason)


# The one retry only ends a fill that has failed unexpectedly.
WORK = Work(
    job=Job.FILL, model=Fill, handle=fill, max_lanes=20, max_retries=1, max_requests=MAX_REQUESTS
)
