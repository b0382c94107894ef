"""The parts of the pages that exist only on a site that federates."""

from contextlib import suppress

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.errors import NotFound, ServiceError, Unavailable
from common.fediverse.ids import MEDIA_TYPES, tweet_uri, user_uri
from federation import operations as federation
from operations.json_types import Author, Tweet, User
from tweets import operations as tweets
from web.cookies import COOKIE_LIFETIME
from web.lookups import find_users
from web.pages.rendering import is_partial
from web.visitors import DECIDED_COOKIE, Request

# A redirect to the origin would let that server supply the document for a URL of ours.
_ONLY_A_COPY = "this page shows a copy: ask the server of its author"


def wants_activitypub(request: Request) -> bool:
    """Returns whether another server asks for the page. Browsers never name these media types."""
    return settings.FEDERATES and any(
        type in request.headers.get("Accept", "") for type in MEDIA_TYPES
    )


def redirect_to_actor(name: str) -> HttpResponse:
    user = accounts.get_user(name)["user"]
    if "url" in user:
        # Only programs get this error.
        raise NotFound(_ONLY_A_COPY)
    return _redirect_server(user_uri(user["id"]))


def redirect_to_note(tweet_id: str) -> HttpResponse:
    """Redirects for a hidden tweet, too, because a signed request may be allowed to read it."""
    try:
        tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    except ServiceError:
        return _redirect_server(tweet_uri(tweet_id))
    if "url" in tweet:
        # Only programs get this error.
        raise NotFound(_ONLY_A_COPY)
    return _redirect_server(tweet_uri(tweet["id"]))


def _redirect_server(uri: str) -> HttpResponse:
    response = redirect(uri)
    response["Vary"] = "Accept"
    return response


def find_is_undecided(request: Request) -> bool | None:
    """Returns whether to ask the visitor about sharing, or None if that was not checked."""
    if not settings.FEDERATES or request.COOKIES.get(DECIDED_COOKIE):
        return None
    with suppress(Unavailable):
        return accounts.get_account()["user"].get("federates") is None
    return None


def must_share_to_follow(request: Request, user: User) -> bool:
    """Returns whether the user is on another server, and the visitor does not share."""
    if not (settings.FEDERATES and request.visitor and "@" in user["username"]):
        return False
    return not accounts.get_account()["user"].get("federates")


def start_fill(request: Request, subject: User | Tweet, *, is_post: bool) -> str | None:
    """Has a remote profile or thread completed for a member. Returns its id while that runs."""
    is_first_page = not (is_partial(request) or request.GET.get("cursor"))
    if not (settings.FEDERATES and request.visitor and "url" in subject and is_first_page):
        return None
    return subject["id"] if federation.request_fill(subject["id"], is_post=is_post) else None


def find_new_account(user: User) -> Author | None:
    """Returns the account to which the user has moved, if the visitor may see it."""
    id = user.get("moved_to_id")
    return find_users([id]).get(id) if id else None


def remember_decided(response: HttpResponse) -> None:
    response.set_cookie(DECIDED_COOKIE, "1", max_age=COOKIE_LIFETIME, httponly=True, samesite="Lax")


def find_remote(query: str) -> tuple[list[User], federation.LookupResult]:
    """Returns the person with this handle or URL on another server. The result may name a post."""
    with suppress(NotFound):
        user = accounts.get_user(query)["user"]
        federation.check_found_person(user["id"])
        return [user], federation.LookupResult(user["id"])
    result = federation.find_remote(query)
    return accounts.look_up_profiles([result.user_id])["users"] if result.user_id else [], result
