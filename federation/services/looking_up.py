"""Finds the remote people and posts for whom users search."""

from common.handles import is_handle
from federation.models import Job, Lookup
from federation.protocol.posts import POST_TYPES, read_post
from federation.protocol.properties import get_text, get_type
from federation.protocol.remote_actors import read_actor
from federation.services import actors, posts
from federation.services.fetching import Fetcher, Task
from federation.services.runner import Work
from grpc_services.clients import remote_tweets
from hydration.shapes import Json


def look_up(row: Lookup, fetcher: Fetcher) -> Task[None]:
    """Stores the result. The runner deletes the row of a search that fails."""
    if is_handle(row.query):
        _, actor_uris = yield from fetcher.get_webfinger(row.query)
        document = yield from _fetch(next(iter(actor_uris), ""), fetcher)
        user_id, tweet_id = (yield from _store_person(document, fetcher)), None
    else:
        user_id, tweet_id = yield from _look_up_url(row.query, fetcher)
    Lookup.objects.filter(id=row.id).update(
        lane_id=Lookup.NO_LANE, result_id=user_id, tweet_id=tweet_id
    )


def _look_up_url(url: str, fetcher: Fetcher) -> Task[tuple[int, int | None]]:
    if known_post := remote_tweets.find_post(url):
        return known_post.user_id, known_post.id
    document = yield from _fetch(url, fetcher)
    if not get_type(document, POST_TYPES):
        return (yield from _store_person(document, fetcher)), None
    post = read_post(document)
    author = yield from actors.resolve(post.author_uri, fetcher)
    return author.id, (yield from posts.store(post, author, fetcher, is_wanted=True))


def _fetch(url: str, fetcher: Fetcher) -> Task[Json]:
    """Returns the document behind a page. Only the copy at its own id can be trusted."""
    document, is_at_own_id = yield from fetcher.get_any_document(url)
    return document if is_at_own_id else (yield from fetcher.get_document(get_text(document, "id")))


def _store_person(document: Json, fetcher: Fetcher) -> Task[int]:
    actor = actors.get_or_create(read_actor(document))
    return (yield from actors.resolve(actor.uri, fetcher)).id


WORK = Work(job=Job.LOOK_UP, model=Lookup, handle=look_up, max_lanes=50, max_retries=0)
