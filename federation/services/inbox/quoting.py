"""Applies the requests to quote our tweets, and the responses to our own requests."""

from django.utils import timezone

from common.database.transactions import atomic
from common.ids import new_id
from federation.errors import Dropped
from federation.models import Actor, Incoming, Kind, SharedTweet, Stamp
from federation.protocol.incoming import REJECT_QUOTE, Activity
from federation.protocol.notes import SharedEntry
from federation.protocol.posts import Post, read_post
from federation.protocol.stored import as_json
from federation.selectors import entries
from federation.services.delivery import holders, publishing, queueing
from federation.services.fetching import Fetcher, Task
from federation.services.inbox import receiving_posts
from federation.services.remote import quotes
from grpc_services.clients import remote_tweets, tweets


def apply_request(row: Incoming, request: Activity, fetcher: Fetcher) -> Task[bool]:
    """Stores the quote if it is allowed, and responds. Returns False if the request waits."""
    actor, entry = row.signer, entries.find_entry(request.target_id)
    if entry is None or entry.tweet.reposted_by_id:
        raise Dropped("unknown_object")
    # A response would tell a stranger that the tweet exists.
    if entry.is_restricted and not (actor.handle and entries.find_readers(entry, [actor])):
        raise Dropped("unknown_object")
    try:
        post = yield from _get_instrument(row, request, fetcher)
        create = request._replace(post=as_json(post._replace(requested_id=entry.tweet.id)))
        if not (yield from receiving_posts.apply(row, create, fetcher)):
            return False
    except Dropped:
        _respond(actor, request, entry)
        raise
    _respond(actor, request, entry)
    return True


def _get_instrument(row: Incoming, request: Activity, fetcher: Fetcher) -> Task[Post]:
    if request.post:
        return Post(**request.post)
    with receiving_posts.stepping_aside(row, request):
        post = read_post((yield from fetcher.get_document(request.post_uri)))
    if post.author_uri != row.signer.uri:
        raise Dropped("wrong_origin")
    return post


def _respond(actor: Actor, request: Activity, entry: SharedEntry) -> None:
    """The state at the time of sending decides between `Accept` and `Reject`."""
    known_post = remote_tweets.find_post(request.post_uri)
    quote_id = known_post.id if known_post and known_post.user_id == actor.id else 0
    if quote_id:
        queueing.mark_shared([entry])
        holders.add_host(entry.sender_id, actor)
    queueing.queue_for_actor(
        actor,
        Kind.QUOTE_VERDICT,
        sender_id=entry.sender_id,
        subject_id=quote_id,
        version=new_id(),
        object_id=entry.tweet.id,
        follow_uri=request.uri,
    )


def apply_response(actor: Actor, response: Activity) -> None:
    """Applies the quoted author's `Accept` or `Reject` of a member's quote.

    Only their first consent is stored, so they cause only one `Update`.
    """
    id = response.target_id
    is_requested = SharedTweet.objects.filter(id=id, is_restricted=False).exists() and any(
        row.quote_user_id == actor.id and not row.reposted_by_id for row in tweets.get_tweets([id])
    )
    if not is_requested:
        raise Dropped("unknown_object")
    if response.type == REJECT_QUOTE:
        remote_tweets.detach_quote(id, user_id=actor.id)
        return
    with atomic("federation"):
        columns = {"uri": response.post_uri, "actor": actor}
        stamp, is_new = Stamp.objects.get_or_create(id=id, defaults=columns)
        if is_new:
            publishing.publish_edits({id: timezone.now()})
    quotes.confirm(stamp)
