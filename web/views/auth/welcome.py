"""The onboarding pages: a new user chooses a name and an avatar, and then people to follow."""

from django.conf import settings
from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from common.http.multipart import takes_files
from common.http.pagination import MAX_LIMIT
from operations.json_types import Author
from tweets import operations as tweets
from web.forms.profile_images import ProfileImages
from web.forms.unsent import form_page, submitted_or_saved_form
from web.lookups import without_leavers
from web.pages.decorators import signed_in
from web.pages.rendering import render_page
from web.pages.submitting import handle_form
from web.visitors import Request, renew_avatar

_NUM_SUGGESTIONS = 8


@takes_files
@form_page
def profile(request: Request) -> HttpResponse:
    user = accounts.get_account()["user"]
    form = submitted_or_saved_form(request)
    has_name = user["display_name"] != user["username"]
    name = form.get("display_name", user["display_name"] if has_name else "")
    images = ProfileImages(form, user)
    next_url = "/home" if settings.MEMBERS_ONLY else "/welcome/people"

    def save() -> HttpResponse:
        images.upload(request)
        accounts.update_profile(display_name=name, **images.as_changes())
        response = redirect(next_url)
        renew_avatar(response)
        return response

    return handle_form(
        request,
        "welcome.html",
        save,
        user=images.preview,
        chosen=images.ids,
        name=name,
        skip_url=next_url,
    )


@signed_in
def people(request: Request) -> HttpResponse:
    if settings.MEMBERS_ONLY:  # Home shows everybody there
        return redirect("/members")
    suggestions = accounts.suggest(limit=_NUM_SUGGESTIONS)["suggestions"][:_NUM_SUGGESTIONS]
    authors: list[Author] = []
    if num_missing := _NUM_SUGGESTIONS - len(suggestions):
        suggested_ids = {suggestion["user"]["id"] for suggestion in suggestions}
        authors = _list_authors_to_follow({str(request.viewer_id), *suggested_ids})[:num_missing]
    return render_page(request, "welcome_people.html", suggestions=suggestions, authors=authors)


def _list_authors_to_follow(excluded_ids: set[str]) -> list[Author]:
    """Lists the newest tweets' authors whom the visitor does not follow yet, and who have not left.

    They fill the page on a site that has too few follows for suggestions.
    """
    follows = accounts.list_following(limit=MAX_LIMIT)["result"]
    skipped_ids = excluded_ids | {follow["following_id"] for follow in follows}
    newest = tweets.list_public(limit=MAX_LIMIT)["tweets"]
    authors = {tweet["user_id"]: tweet["author"] for tweet in newest if tweet["author"]}
    ids = [id for id in authors if id not in skipped_ids]
    profiles = accounts.look_up_profiles(ids)["users"] if ids else []
    present_ids = {profile["id"] for profile in without_leavers(profiles)}
    return [author for id, author in authors.items() if id in present_ids]
