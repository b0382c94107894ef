"""The pages of groups that every member uses. They are under `/g/`, as the API has `/groups/`."""

from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from accounts import operations as accounts
from common.errors import Forbidden
from feed import operations as feed
from hydration.shapes import Json
from operations.json_types import Group
from operations.responses import GroupFeedPage
from web.display.cards import render_cards
from web.display.feed_conversations import render_conversations
from web.forms.composer import composer_context
from web.pages.decorators import signed_in
from web.pages.rendering import is_partial, render_list, render_page
from web.pages.submitting import handle_form
from web.visitors import Request


@signed_in
def overview(request: Request) -> HttpResponse:
    groups = sorted(accounts.list_groups()["groups"], key=lambda group: group["is_archived"])
    return render_page(
        request,
        "groups.html",
        own_groups=[group for group in groups if group["role"]],
        other_groups=[group for group in groups if not group["role"]],
    )


@signed_in
def group_feed(request: Request, slug: str) -> HttpResponse:
    """Lists a group's posts, or leads to a search among them. A POST joins, or sets the bell."""
    group = get_group(slug)
    if request.method == "POST":
        _change_membership(request, group)
        return redirect(request.path)
    if words := request.GET.get("q", "").strip():
        query = urlencode({"q": f"group:{group['slug']} {words}"})
        return redirect(f"/explore?{query}")

    try:
        page = feed.read_group_feed(
            group["id"], view="conversations", cursor=request.GET.get("cursor")
        )
    except Forbidden:
        if is_partial(request):
            raise
        return render_page(request, "group_closed.html", group=group)
    _mark_read(group, page)
    cards = render_conversations(page, viewer_id=request.viewer_id)
    context = {} if is_partial(request) else _build_top(request, group, page)
    return render_list(
        request, "group.html", "cards.html", cursor=page["next"], cards=cards, **context
    )


@signed_in
def members(request: Request, slug: str) -> HttpResponse:
    group = get_group(slug)
    page = accounts.list_group_members(group["id"], cursor=request.GET.get("cursor"))
    return render_list(
        request,
        "group_members.html",
        "group_people.html",
        cursor=page["next"],
        group=group,
        users=page["users"],
    )


@signed_in
def leave(request: Request, slug: str) -> HttpResponse:
    group = get_group(slug)
    if not group["role"]:
        return redirect(group_url(group))

    def save() -> HttpResponse:
        accounts.leave_group(group["id"])
        messages.success(request, _("You have left “%(name)s”.") % {"name": group["name"]})
        return redirect("/groups")

    return handle_form(request, "group_leave.html", save, group=group, back=group_url(group))


def get_group(slug: str) -> Group:
    return accounts.get_group_by_slug(slug)["group"]


def group_url(group: Group) -> str:
    return f"/g/{group['slug']}"


def _change_membership(request: Request, group: Group) -> None:
    if "bell" not in request.POST:
        accounts.join_group(group["id"])
        return
    notifies = request.POST["bell"] == "on"
    accounts.change_membership(group["id"], notifies=notifies)
    if notifies:
        messages.success(request, _("You are notified of this group's new posts."))
    else:
        messages.success(request, _("You are no longer notified of this group's new posts."))


def _mark_read(group: Group, page: GroupFeedPage) -> None:
    newest_id, position = page.get("newest_id"), group["read_up_to"]
    if newest_id and position and int(newest_id) > int(position):
        accounts.change_membership(group["id"], read_up_to=newest_id)


def _build_top(request: Request, group: Group, page: GroupFeedPage) -> Json:
    pins = render_cards(
        page.get("pinned", ()), viewer_id=request.viewer_id, label=pgettext("post", "Pinned")
    )
    context = {"group": group, "pins": pins, "has_posts": bool(page.get("newest_id"))}
    if group["role"] and not group["is_archived"]:
        context |= composer_context(request, groups=[group], group_id=group["id"])
    return context
