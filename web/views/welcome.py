"""A newcomer's first steps: a name and an avatar, and then people to follow."""

from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.http.multipart import takes_files
from common.http.pagination import MAX_LIMIT
from hydration.shapes import Json
from tweets import operations as tweets
from web.pages import show, signed_in, submit
from web.profile_pictures import read_pictures, upload_pictures
from web.unsent import form_page
from web.visitors import Request, renew_avatar

_OFFERED = 8


@takes_files
@form_page
def profile(request: Request) -> HttpResponse:
    user = accounts.get_account()["user"]
    typed = request.POST or request.unsent
    has_name = user["display_name"] != user["username"]
    name = typed.get("display_name", user["display_name"] if has_name else "")
    chosen = read_pictures(typed, user)

    def save() -> HttpResponse:
        upload_pictures(request, chosen, user)
        changes: Json = {f"{purpose}_id": id for purpose, id in chosen.items()}
        accounts.update_profile(display_name=name, **changes)
        response = redirect("/welcome/people")
        renew_avatar(response)
        return response

    return submit(request, "welcome.html", save, user=user, chosen=chosen, name=name)


@signed_in
def people(request: Request) -> HttpResponse:
    offered = accounts.suggest(limit=_OFFERED)["suggestions"]
    if len(offered) < _OFFERED:
        offered += _find_authors({str(request.viewer_id), *(one["user"]["id"] for one in offered)})
    return show(request, "welcome_people.html", offered=offered[:_OFFERED])


def _find_authors(known_ids: set[str]) -> list[Json]:
    """Those of the newest tweets, because nobody has followers yet on a young site."""
    follows = accounts.list_following(limit=MAX_LIMIT)["result"]
    known_ids |= {follow["following_id"] for follow in follows}
    newest = tweets.list_public(limit=MAX_LIMIT)["tweets"]
    authors = {tweet["user_id"]: tweet["author"] for tweet in newest if tweet["author"]}
    return [
        {"user": author | {"relation": {"following": False}}}
        for id, author in authors.items()
        if id not in known_ids
    ]
