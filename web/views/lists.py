"""The visitor's lists of people. Their pages are under `/l/`, because the API uses `/lists/`."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.idempotency import derive_form_key
from feed import operations as feed
from grpc_services.domain.constants import MAX_LISTS
from hydration.shapes import Json
from operations.responses import UserPage
from web.display.feed_conversations import render_conversations
from web.forms.unsent import form_page, submitted_or_saved_form
from web.pages.decorators import signed_in
from web.pages.redirects import redirect_back
from web.pages.rendering import is_partial, render_list, render_page
from web.pages.submitting import handle_form
from web.visitors import Request

_MAX_NAME_LENGTH = 50


@form_page
def overview(request: Request) -> HttpResponse:
    name = submitted_or_saved_form(request).get("name", "")

    def save() -> HttpResponse:
        return redirect(f"/l/{_create_list(request, name)}/members")

    return handle_form(request, "lists.html", save, lists=_read_lists(), typed=name)


@signed_in
def list_feed(request: Request, list_id: int) -> HttpResponse:
    page = feed.read_list_feed(str(list_id), view="conversations", cursor=request.GET.get("cursor"))
    context = {} if is_partial(request) else accounts.get_list(str(list_id))
    cards = render_conversations(page, viewer_id=request.viewer_id)
    return render_list(
        request, "list_tweets.html", "cards.html", cursor=page["next"], cards=cards, **context
    )


@signed_in
def members(request: Request, list_id: int) -> HttpResponse:
    """Shows a list's members, or search results. For an empty list, suggests followed users."""
    people_list = accounts.get_list(str(list_id))["list"]
    query, cursor = request.GET.get("q", "").strip()[:_MAX_NAME_LENGTH], request.GET.get("cursor")
    if query:
        source = "search"
        page: UserPage = {**accounts.search_people(query), "next": None}
    elif "following" in request.GET:
        source = "following"
        page = accounts.list_following_of(str(request.viewer_id), cursor=cursor)
    else:
        source = "members"
        page = accounts.list_members(people_list["id"], cursor=cursor, with_suspended=True)
        if not page["users"] and not cursor:
            return redirect(f"{request.path}?following")

    users = listed_users = page["users"]
    if users and source != "members":
        user_ids = ",".join(user["id"] for user in users)
        member_page = accounts.list_members(people_list["id"], among=user_ids, limit=len(users))
        listed_users = member_page["users"]
    return render_list(
        request,
        "list_members.html",
        "list_people.html",
        cursor=page["next"],
        list=people_list,
        words=query,
        source=source,
        users=users,
        member_ids={user["id"] for user in listed_users},
    )


@signed_in
def change_member(request: Request, list_id: int, name: str) -> HttpResponse:
    """Adds or removes a member. A script gets the updated button, and a form a redirect."""
    is_added = "remove" not in request.POST
    change = accounts.add_member if is_added else accounts.remove_member
    user = change(str(list_id), name)["user"]
    if not is_partial(request):
        return redirect_back(request, f"/l/{list_id}/members")
    people_list = accounts.get_list(str(list_id))["list"]
    member_ids = [user["id"]] if is_added else []
    return render_page(
        request, "list_changed.html", list=people_list, user=user, member_ids=member_ids
    )


@form_page
def edit(request: Request, list_id: int) -> HttpResponse:
    people_list = accounts.get_list(str(list_id))["list"]
    form = submitted_or_saved_form(request)
    name = form.get("name", people_list["name"])
    exclusive = "exclusive" in form if "name" in form else people_list["exclusive"]

    def save() -> HttpResponse:
        accounts.rename_list(people_list["id"], name, exclusive)
        return redirect(f"/l/{list_id}")

    return handle_form(
        request,
        "list_edit.html",
        save,
        list=people_list,
        typed=name,
        exclusive=exclusive,
        back=f"/l/{list_id}",
    )


@signed_in
def delete(request: Request, list_id: int) -> HttpResponse:
    people_list = accounts.get_list(str(list_id))["list"]

    def save() -> HttpResponse:
        accounts.delete_list(people_list["id"])
        messages.success(
            request, _("You deleted the list “%(name)s”.") % {"name": people_list["name"]}
        )
        return redirect("/lists")

    return handle_form(request, "list_delete.html", save, list=people_list, back=f"/l/{list_id}")


@form_page
def choose_for_user(request: Request, name: str) -> HttpResponse:
    """Lets the visitor choose which lists contain a user, and optionally create a new list."""
    user = accounts.get_user(name)["user"]
    current_ids = {people_list["id"] for people_list in _read_lists(member_id=user["id"])}
    form = submitted_or_saved_form(request)
    chosen_ids = set(form.getlist("lists")) if form else current_ids
    new_name = form.get("name", "").strip()

    def save() -> HttpResponse:
        for list_id in current_ids - chosen_ids:
            accounts.remove_member(list_id, user["id"])
        for list_id in chosen_ids - current_ids:
            accounts.add_member(list_id, user["id"])
        if new_name:
            accounts.add_member(_create_list(request, new_name), user["id"])
        messages.success(request, _("Your lists are saved."))
        return redirect(f"/@{user['username']}")

    context = {"user": user, "lists": _read_lists(), "chosen": chosen_ids, "typed": new_name}
    return handle_form(request, "list_choice.html", save, back=f"/@{name}", **context)


def _create_list(request: Request, name: str) -> str:
    return str(accounts.create_list(name, derive_form_key(request.POST))["list"]["id"])


def _read_lists(member_id: str | None = None) -> list[Json]:
    """Returns all lists, sorted by name."""
    lists = accounts.list_lists(member_id=member_id, limit=MAX_LISTS)["lists"]
    return sorted(lists, key=lambda people_list: people_list["name"].casefold())
