"""The visitor's drafts and scheduled tweets: listing, scheduling, posting and deleting them."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import timedelta

from django.conf import settings
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _

from common.errors import NotFound, ServiceError, Unauthenticated
from common.times import format_time, parse_time
from hydration.shapes import Json
from tweets import operations as tweets
from web import zones
from web.forms.drafts import (
    draft_list_url,
    draft_url,
    explain,
    explaining_errors,
    find_post_index,
    lacks_recipients,
    present,
    present_all,
)
from web.forms.recipients import Recipient, explain_refusal, explaining_rejected_recipients
from web.identities import find_identity
from web.lookups import fetch_mentioned
from web.pages.decorators import signed_in
from web.pages.rendering import render_list
from web.pages.submitting import handle_form
from web.templating import chat_or_tweet_url
from web.visitors import Request


@signed_in
def overview(request: Request, kind: str) -> HttpResponse:
    read = tweets.list_scheduled if kind == "scheduled" else tweets.list_drafts
    page, zone = read(cursor=request.GET.get("cursor")), zones.choose(request)
    drafts = present_all(page[kind], zone)
    return render_list(
        request, "drafts.html", "drafts_part.html", cursor=page["next"], drafts=drafts, kind=kind
    )


@signed_in
def schedule(request: Request, draft_id: str) -> HttpResponse:
    form, zone = request.POST, zones.choose(request)
    draft = present(tweets.get_draft(draft_id)["draft"], zone)
    sso_expiry = find_identity().get("expires_at")

    def save() -> HttpResponse:
        if "cancel" in form:
            tweets.change_draft(draft_id, scheduled_at="")
            messages.success(request, _("It is a draft again, and won't be posted."))
            return redirect("/drafts")
        if lacks_recipients(draft):
            return _ask_for_recipients(request, draft)
        moment = zones.read_time(form.get("time", ""), form.get("zone", ""))
        _fetch_mentioned(draft)
        with (
            explaining_errors(is_thread=len(draft["parts"]) > 1),
            explaining_rejected_recipients(draft["to"]),
        ):
            tweets.change_draft(draft_id, scheduled_at=format_time(moment))
        if sso_expiry and moment >= parse_time(sso_expiry):
            warning = _(
                "It is scheduled, but your log-in with %(provider)s expires before then. "
                "Renew it when Home reminds you, or this post stays a draft."
            )
            messages.warning(request, warning % {"provider": settings.OIDC_NAME})
        else:
            messages.success(request, _("It is scheduled."))
        response = redirect("/drafts/scheduled")
        zones.remember(response, form["zone"])
        return response

    soon = (timezone.now() + timedelta(hours=2)).replace(minute=0)
    suggested_time = draft["local_time"] or soon.astimezone(zone)
    return handle_form(
        request,
        "draft_schedule.html",
        save,
        draft=draft,
        back=draft_list_url(draft),
        suggested=None if form else format_time(suggested_time),
        time=form.get("time", f"{suggested_time:%Y-%m-%dT%H:%M}"),
        zone=form.get("zone", zone.key),
        sso_expiry=sso_expiry,
        zones=zones.group_by_region(),
    )


@signed_in
def delete(request: Request, draft_id: str) -> HttpResponse:
    draft = present(tweets.get_draft(draft_id)["draft"], zones.choose(request))

    def save() -> HttpResponse:
        tweets.delete_draft(draft_id)
        messages.success(request, _("It is deleted."))
        return redirect(draft_list_url(draft))

    return handle_form(request, "draft_delete.html", save, draft=draft, back=draft_list_url(draft))


@signed_in
def post_now(request: Request, draft_id: str) -> HttpResponse:
    with suppress(NotFound):  # an earlier submission of this form may have posted the draft
        if lacks_recipients(draft := tweets.get_draft(draft_id)["draft"]):
            return _ask_for_recipients(request, draft)
        _fetch_mentioned(draft)
    try:
        return publish(request, draft_id, key=f"post draft {draft_id}")
    except NotFound:
        messages.error(request, _("This draft has already been posted or deleted."))
        return redirect("/drafts")


def publish(
    request: Request, draft_id: str, *, key: str | None, form_recipients: Sequence[Recipient] = ()
) -> HttpResponse:
    """Posts the draft, and redirects to the tweet or to the post that was refused.

    Raises `NotFound` if the draft is gone. `form_recipients` supplies usernames for error messages.
    """
    try:
        new_tweets = tweets.post_draft(draft_id, idempotency_key=key)["tweets"]
    except Unauthenticated:
        raise
    except ServiceError as error:
        draft = present(tweets.get_draft(draft_id)["draft"], zones.choose(request))
        by_id = {recipient.id: recipient for recipient in form_recipients}
        refusal = explain_refusal(
            " ".join(error.fields),
            [by_id.get(recipient.id, recipient) for recipient in draft["to"]],
        )
        reason = refusal or explain(error, is_thread=len(draft["parts"]) > 1)
        messages.error(request, _("Saved, but not posted: %(reason)s.") % {"reason": reason})
        return redirect(f"/drafts/{draft_id}?part={find_post_index(error)}")
    # On a repeated request, the list is empty if the tweets have been deleted in the meantime.
    return redirect(chat_or_tweet_url(new_tweets[0]) if new_tweets else "/home")


def _fetch_mentioned(draft: Json) -> None:
    if not (draft["recipient_ids"] or draft["group_id"]):
        fetch_mentioned(*(post["content"] for post in draft["parts"]))


def _ask_for_recipients(request: Request, draft: Json) -> HttpResponse:
    messages.error(request, _("Check the To line of this message first."))
    return redirect(draft_url(draft))
