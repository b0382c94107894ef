"""The onboarding pages: a new user chooses a name and an avatar, and then people to follow."""

from collections.abc import Mapping
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.http.multipart import takes_files
from common.http.pagination import MAX_LIMIT
from hydration.shapes import Json
from tweets import operations as tweets
from web.forms.profile_images import read_images, upload_images
from web.forms.unsent import form_page
from web.pages import handle_form, render_page, signed_in
from web.visitors import Request, renew_avatar

_NUM_SUGGESTIONS = 8


@takes_files
@form_page
def profile(request: Request) -> HttpResponse:
    user = accounts.get_account()["user"]
    form = request.POST or request.unsent
    has_name = user["display_name"] != user["username"]
    name = form.get("display_name", user["display_name"] if has_name else "")
    image_ids = read_images(form, user)

    def save() -> HttpResponse:
        upload_images(request, image_ids, user)
        changes: Json = {f"{purpose}_id": id for purpose, id in image_ids.items()}
        accounts.update_profile(display_name=name, **changes)
        response = redirect("/welcome/people")
        renew_avatar(response)
        return response

    return handle_form(request, "welcome.html", save, user=user, chosen=image_ids, name=name)


@signed_in
def people(request: Request) -> HttpResponse:
    suggestions: list[Mapping[str, Any]] = [
        *accounts.suggest(limit=_NUM_SUGGESTIONS)["suggestions"]
    ]
    if len(suggestions) < _NUM_SUGGESTIONS:
        suggestions += _find_authors(
            {str(request.viewer_id), *(suggestion["user"]["id"] for suggestion in suggestions)}
        )
    return render_page(request, "welcome_people.html", offered=suggestions[:_NUM_SUGGESTIONS])


def _find_authors(excluded_ids: set[str]) -> list[Json]:
    """Suggests the newest tweets' authors, for sites with too few follows for suggestions."""
    follows = accounts.list_following(limit=MAX_LIMIT)["result"]
    excluded_ids |= {follow["following_id"] for follow in follows}
    newest = tweets.list_public(limit=MAX_LIMIT)["tweets"]
    authors = {tweet["user_id"]: tweet["author"] for tweet in newest if tweet["author"]}
    return [
        {"user": author | {"relation": {"following": False}}}
        for id, author in authors.items()
        if id not in excluded_ids
    ]
