"""The visitor's lists of people. A list's pages are under `/l/`, because `/lists/` is the API's."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect

from accounts import operations as accounts
from feed import operations as feed
from grpc_services.words import MAX_LISTS
from hydration.shapes import Json
from web.pages import back, is_part, show, show_list, signed_in, submit
from web.stories import show_stories
from web.unsent import form_page
from web.visitors import Request

_LONGEST_NAME = 50


@form_page
def overview(request: Request) -> HttpResponse:
    name = (request.POST or request.unsent).get("name", "")

    def save() -> HttpResponse:
        return redirect(f"/l/{accounts.create_list(name)['list']['id']}/members")

    return submit(request, "lists.html", save, lists=_read_lists(), typed=name)


@signed_in
def read(request: Request, list_id: int) -> HttpResponse:
    found = feed.read_list_feed(
        str(list_id), view="conversations", cursor=request.GET.get("cursor")
    )
    about = {} if is_part(request) else accounts.get_list(str(list_id))
    cards = show_stories(found, viewer_id=request.viewer_id)
    return show_list(
        request, "list_tweets.html", "cards.html", cursor=found["next"], cards=cards, **about
    )


@signed_in
def members(request: Request, list_id: int) -> HttpResponse:
    """The people on the list, or those whom a search finds. An empty list offers the followed."""
    own = accounts.get_list(str(list_id))["list"]
    words, cursor = request.GET.get("q", "").strip()[:_LONGEST_NAME], request.GET.get("cursor")
    if words:
        source, found = "search", {**accounts.search_people(words), "next": None}
    elif "following" in request.GET:
        source = "following"
        found = accounts.list_following_of(str(request.viewer_id), cursor=cursor)
    else:
        source = "members"
        found = accounts.list_members(own["id"], cursor=cursor, with_suspended="true")
        if not found["users"] and not cursor:
            return redirect(f"{request.path}?following")

    users = listed = found["users"]
    if users and source != "members":
        among = ",".join(user["id"] for user in users)
        listed = accounts.list_members(own["id"], among=among, limit=len(users))["users"]
    return show_list(
        request,
        "list_members.html",
        "list_people.html",
        cursor=found["next"],
        list=own,
        words=words,
        source=source,
        users=users,
        member_ids={user["id"] for user in listed},
    )


@signed_in
def change_member(request: Request, list_id: int, name: str) -> HttpResponse:
    """Answers with the person's button as it is now, or goes back to the page."""
    is_added = "remove" not in request.POST
    change = accounts.add_member if is_added else accounts.remove_member
    user = change(str(list_id), name)["user"]
    if not is_part(request):
        return back(request, f"/l/{list_id}/members")
    own = accounts.get_list(str(list_id))["list"]
    member_ids = [user["id"]] if is_added else []
    return show(request, "list_changed.html", list=own, user=user, member_ids=member_ids)


@form_page
def edit(request: Request, list_id: int) -> HttpResponse:
    own = accounts.get_list(str(list_id))["list"]
    name = (request.POST or request.unsent).get("name", own["name"])

    def save() -> HttpResponse:
        accounts.rename_list(own["id"], name)
        return redirect(f"/l/{list_id}")

    return submit(request, "list_edit.html", save, list=own, typed=name, back=f"/l/{list_id}")


@signed_in
def delete(request: Request, list_id: int) -> HttpResponse:
    own = accounts.get_list(str(list_id))["list"]

    def save() -> HttpResponse:
        accounts.delete_list(own["id"])
        messages.success(request, f"You deleted the list “{own['name']}”.")
        return redirect("/lists")

    return submit(request, "list_delete.html", save, list=own, back=f"/l/{list_id}")


@form_page
def of_person(request: Request, name: str) -> HttpResponse:
    """Chooses the lists on which a person is, and makes a new one."""
    user = accounts.get_user(name)["user"]
    listed = {one["id"] for one in _read_lists(member_id=user["id"])}
    typed = request.POST or request.unsent
    chosen = set(typed.getlist("lists")) if typed else listed
    new_name = typed.get("name", "").strip()

    def save() -> HttpResponse:
        for list_id in listed - chosen:
            accounts.remove_member(list_id, user["id"])
        for list_id in chosen - listed:
            accounts.add_member(list_id, user["id"])
        if new_name:
            accounts.add_member(accounts.create_list(new_name)["list"]["id"], user["id"])
        messages.success(request, "Your lists are saved.")
        return redirect(f"/@{user['username']}")

    context = {"user": user, "lists": _read_lists(), "chosen": chosen, "typed": new_name}
    return submit(request, "list_choice.html", save, back=f"/@{name}", **context)


def _read_lists(member_id: str | None = None) -> list[Json]:
    """All of them, in order of name."""
    found = accounts.list_lists(member_id=member_id, limit=MAX_LISTS)["lists"]
    return sorted(found, key=lambda one: one["name"].casefold())
