"""Serves actors, tweets and the stamps of quotes."""

from django.http import HttpRequest, HttpResponse

from common.errors import no_such
from common.ids import require_id
from federation import permissions
from federation.errors import Refused
from federation.models import SITE_ID, Key
from federation.protocol import activities, local_actors, notes, quotes
from federation.selectors import entries
from federation.services import keys
from federation.views.collections import serialize_replies
from federation.views.serving import Reader, for_servers, respond
from grpc_services.clients import accounts, sharing, tweets


@for_servers("GET", "HEAD")
def site_actor(request: HttpRequest) -> HttpResponse:
    """Serves everybody. Otherwise two servers that require signatures could never meet."""
    name, icon_path = accounts.get_site_name_and_icon()
    return respond(
        local_actors.serialize_site(
            name=name, icon_path=icon_path, pem=keys.get_public_pem(SITE_ID)
        )
    )


@for_servers("GET", "HEAD")
def user(request: HttpRequest, user_id: str) -> HttpResponse:
    reader, id = Reader(request), require_id(user_id, "user")
    profile = sharing.find_profile(id)
    is_shared = permissions.share_profile.allows(profile)
    if not is_shared and not Key.objects.filter(user_id=id).exists():
        raise no_such("user")
    if profile is None:
        raise Refused(410, "gone", "this account is deleted")
    pem = keys.get_public_pem(id)  # a new key must exist before a deletion is noticed
    reader.record_profile(profile)
    return respond(local_actors.serialize_user(profile, pem))


@for_servers("GET", "HEAD")
def note(request: HttpRequest, tweet_id: str) -> HttpResponse:
    reader = Reader(request)
    entry = reader.get_entry(tweet_id)
    if entry.tweet.reposted_by_id:
        raise no_such("tweet")
    reader.record([entry])
    # Mastodon completes a thread from the embedded page.
    return respond(notes.serialize_note(entry) | {"replies": serialize_replies(entry.tweet.id)})


@for_servers("GET", "HEAD")
def activity(request: HttpRequest, tweet_id: str) -> HttpResponse:
    reader = Reader(request)
    entry = reader.get_entry(tweet_id)
    reader.record([entry])
    return respond(activities.serialize_entry(entry))


@for_servers("GET", "HEAD")
def stamp(request: HttpRequest, tweet_id: str, quote_id: str) -> HttpResponse:
    """Serves a member's consent to a quote. It exists as long as the quote embeds the tweet."""
    reader = Reader(request)
    entry, id = reader.get_entry(tweet_id), require_id(quote_id, "quote")
    # The reader becomes a holder first, so it gets the `Delete` of any stamp that it has seen.
    reader.record([entry])
    quote = next((row for row in tweets.get_tweets([id]) if row.id == id), None)
    if quote is None or quote.quote_of != entry.tweet.entry_id or entry.is_restricted:
        raise no_such("quote")
    if not quote.uri and not ((own_entry := entries.find_entry(id)) and own_entry.quote):
        raise no_such("quote")
    return respond(quotes.serialize_stamp(entry.tweet, quote))
