"""The forms with which moderators create groups, and leaders manage them."""

import re
from urllib.parse import urlencode

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from accounts import operations as accounts
from common.errors import Invalid
from common.http.pagination import MAX_LIMIT
from common.idempotency import derive_form_key
from common.limits.counts import MAX_REMINDERS
from grpc_services.domain.constants import (
    MAX_GROUP_DESCRIPTION_LENGTH,
    MAX_GROUP_NAME_LENGTH,
    MAX_GROUP_SLUG_LENGTH,
)
from hydration.shapes import Json
from operations.json_types import Group
from tweets import operations as tweets
from web.forms.unsent import form_page, submitted_or_saved_form
from web.pages.decorators import signed_in
from web.pages.redirects import find_return_url, redirect_back
from web.pages.rendering import is_partial, render_page
from web.pages.submitting import handle_form
from web.templating import tweet_url
from web.views.groups import get_group, group_url
from web.visitors import Request

_LENGTHS = {
    "name": MAX_GROUP_NAME_LENGTH,
    "slug": MAX_GROUP_SLUG_LENGTH,
    "description": MAX_GROUP_DESCRIPTION_LENGTH,
}


@form_page
def create(request: Request) -> HttpResponse:
    form = submitted_or_saved_form(request)
    values = _read_texts(form) | {"is_closed": form.get("readers") != "everybody"}
    if slug := form.get("slug", "").strip():
        values["slug"] = slug

    def save() -> HttpResponse:
        group = accounts.create_group(**values, idempotency_key=derive_form_key(form))["group"]
        messages.success(request, _("The group is ready, and you lead it. Now add its members."))
        return redirect(f"{group_url(group)}/add")

    return handle_form(
        request, "group_new.html", save, values=values, lengths=_LENGTHS, back="/groups"
    )


@form_page
def edit(request: Request, slug: str) -> HttpResponse:
    group, form = get_group(slug), submitted_or_saved_form(request)
    if not (group["may_manage"] or request.POST):
        return redirect(group_url(group))
    changes = _read_texts(form) | {"is_archived": "is_archived" in form}
    if "is_closed" in form:
        changes["is_closed"] = True
    if "claim" in form:
        changes["claim"] = form["claim"]

    def save() -> HttpResponse:
        accounts.update_group(group["id"], **changes)
        return redirect(group_url(group))

    return handle_form(
        request,
        "group_edit.html",
        save,
        group=group,
        values={**group, **changes} if form else group,
        lengths=_LENGTHS,
        sso_days=settings.OIDC_SESSION_DAYS,
        back=group_url(group),
    )


@signed_in
def delete(request: Request, slug: str) -> HttpResponse:
    group = get_group(slug)
    if not (group["may_manage"] or request.POST):
        return redirect(group_url(group))

    def save() -> HttpResponse:
        accounts.delete_group(group["id"])
        messages.success(request, _("You deleted the group “%(name)s”.") % {"name": group["name"]})
        return redirect("/groups")

    return handle_form(request, "group_delete.html", save, group=group, back=group_url(group))


@form_page
def add_members(request: Request, slug: str) -> HttpResponse:
    """Adds the pasted and the ticked people. A refused form has all their names in its text."""
    group, form = get_group(slug), submitted_or_saved_form(request)
    if not (group["may_manage"] or request.POST):
        return redirect(group_url(group))
    candidates = _list_candidates(request, group)
    if is_partial(request) and "cursor" in request.GET and not request.POST:
        return render_page(request, "group_candidates.html", **candidates)
    names = [*re.findall(r"[^\s,;]+", form.get("usernames", "")), *form.getlist("ticked")]

    def save() -> HttpResponse:
        if not names:
            raise Invalid.of_field("usernames", _("must not be empty"))
        count = accounts.add_group_members(group["id"], usernames=names)["num_added"]
        text = ngettext("You added %(num)s person.", "You added %(num)s people.", count)
        messages.success(request, text % {"num": count})
        return redirect(f"{group_url(group)}/members")

    return handle_form(
        request, "group_add.html", save, group=group, typed="\n".join(names), **candidates
    )


@signed_in
def change_member(request: Request, slug: str, name: str) -> HttpResponse:
    """Removes a member, or changes their role."""
    group = get_group(slug)
    if "role" in request.POST:
        accounts.set_group_leader(group["id"], name, is_leader=request.POST["role"] == "leader")
    else:
        accounts.remove_group_member(group["id"], name)
        messages.success(request, _("@%(name)s is no longer in this group.") % {"name": name})
    return redirect_back(request, f"{group_url(group)}/members")


@signed_in
def notify(request: Request, tweet_id: str) -> HttpResponse:
    tweet = tweets.get_thread(tweet_id, limit=1)["tweet"]
    is_reminder = "remind" in request.GET or "remind" in request.POST
    reach = accounts.preview_group_broadcast(tweet_id, is_reminder)

    def save() -> HttpResponse:
        accounts.notify_group(tweet_id, is_reminder)
        done = _("They are being reminded.") if is_reminder else _("The group is being notified.")
        messages.success(request, done)
        return redirect_back(request, tweet_url(tweet))

    context = {"tweet": tweet, "back": tweet_url(tweet), "next": find_return_url(request)}
    reach |= {"is_reminder": is_reminder, "max_reminders": MAX_REMINDERS}
    return handle_form(request, "group_notify.html", save, **context, **reach)


def _read_texts(form: QueryDict) -> Json:
    description = form.get("description", "").replace("\r\n", "\n").strip()
    return {"name": form.get("name", ""), "description": description}


def _list_candidates(request: Request, group: Group) -> Json:
    """Returns a page of *Members* without the group's members. A public site has no such page."""
    if not (settings.MEMBERS_ONLY and group["may_manage"]):
        return {}
    page = accounts.list_group_candidates(
        group["id"], cursor=request.GET.get("cursor"), limit=MAX_LIMIT
    )
    query = urlencode({"cursor": page["next"]})
    return {"users": page["users"], "next_url": page["next"] and f"{request.path}?{query}"}
