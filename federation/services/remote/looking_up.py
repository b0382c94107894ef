"""Finds the remote people and posts for whom users search."""

from contextlib import suppress

from common.fediverse.handles import is_handle
from federation.errors import Missing, Postponed
from federation.models import Actor, Job, Lookup, Refresh
from federation.protocol.posts import POST_TYPES, read_post
from federation.protocol.properties import get_type
from federation.protocol.remote_actors import read_actor
from federation.services import refresh_queue
from federation.services.fetching import Fetcher, Task
from federation.services.remote import (
    actors,
    fill_queue,
    posts,
    redirects,
    restoring,
)
from federation.services.runner import Work
from grpc_services.clients import enforcement, remote_tweets
from hydration.shapes import Json


def look_up(row: Lookup, fetcher: Fetcher) -> Task[None]:
    """Stores the result for all who wait with this query.

    The runner deletes the row of a search that fails.
    """
    if is_handle(row.query):
        user_id, tweet_id = (yield from look_up_handle(row.query, fetcher)).id, None
    else:
        user_id, tweet_id = yield from look_up_url(row.query, fetcher)
    fill_queue.queue_if_due(tweet_id or user_id, author_id=user_id, is_post=bool(tweet_id))
    Lookup.objects.filter(lane_id=row.lane_id, query=row.query).update(
        lane_id=Lookup.NO_LANE, result_id=user_id, tweet_id=tweet_id
    )


def look_up_handle(handle: str, fetcher: Fetcher) -> Task[Actor]:
    _, actor_uris = yield from fetcher.get_webfinger(handle)
    if not actor_uris:
        raise Missing(is_gone=False)
    document = yield from fetcher.get_document_of_page(actor_uris[-1])
    actor = yield from _store_person(document, fetcher)
    # An actor whom the site already knew gets the handle only when its document is read again.
    owner_id = enforcement.find_user_ids([handle]).get(handle.lower())
    if owner_id != actor.id and (owner_id or actor.handle.lower() == handle.lower()):
        refresh_queue.queue_check(actor, Refresh.Subject.PROFILE)
    return actor


def look_up_url(url: str, fetcher: Fetcher) -> Task[tuple[int, int | None]]:
    """Returns the id of the person or the author, and that of the post."""
    if (known_post := remote_tweets.find_post(url)) and not restoring.may_return(known_post):
        return known_post.user_id, known_post.id
    document = yield from fetcher.get_document_of_page(url)
    if not get_type(document, POST_TYPES):
        return (yield from _store_person(document, fetcher)).id, None
    post = read_post(document)
    author = yield from actors.resolve(post.author_uri, fetcher)
    restoring.forget_deletion(post, author)
    return author.id, (yield from posts.store(post, author, fetcher, is_wanted=True))


def _store_person(document: Json, fetcher: Fetcher) -> Task[Actor]:
    actor = yield from actors.store_fresh(read_actor(document), fetcher)
    with suppress(Postponed):  # the person is found even if their new server is down
        yield from redirects.update_notice(actor, fetcher)
    return actor


WORK = Work(job=Job.LOOK_UP, model=Lookup, handle=look_up, max_lanes=50, max_retries=0)
