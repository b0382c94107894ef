"""The page on which a moderator notifies everybody of their own tweet, or reminds them of it."""

from typing import cast

from django.contrib import admin, messages
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from accounts.mail import lateness, texts
from accounts.mail.broadcast import format_text
from accounts.models import User
from accounts.services import broadcasts
from common.errors import Forbidden, NotFound, ServiceError
from common.ids import require_id
from common.limits.counts import MAX_BROADCASTS_PER_DAY, MAX_REMINDERS


@require_http_methods(["GET", "HEAD", "POST"])
def notify_everybody(request: HttpRequest, tweet_id: str) -> HttpResponse:
    user = cast(User, request.user)
    is_reminder = "remind" in request.GET
    title = _("Remind them") if is_reminder else _("Notify everybody")
    context = admin.site.each_context(request)
    context |= {"title": title, "id": tweet_id, "is_reminder": is_reminder}
    try:
        id = require_id(tweet_id, "post")
        if request.method == "POST":
            broadcasts.start_broadcast(user, id, is_reminder=is_reminder)
            done = (
                _("They are being reminded.") if is_reminder else _("Everybody is being notified.")
            )
            messages.success(request, done)
            return HttpResponseRedirect(f"/t/{id}")
        tweet = broadcasts.get_tweet_to_broadcast(user, id, is_reminder=is_reminder)
        context |= {
            **broadcasts.count_reach(tweet, is_reminder=is_reminder),
            "text": format_text(tweet),
            "max_reminders": MAX_REMINDERS,
            "max_per_day": MAX_BROADCASTS_PER_DAY,
        }
    except NotFound:
        raise Http404 from None
    except Forbidden:
        raise PermissionDenied from None
    except ServiceError as error:
        context["refusal"] = error.message
    if texts.can_send() and (num_late := lateness.count_late()):
        context["late_mails"] = lateness.format_late(num_late)
    return TemplateResponse(request, "admin/accounts/notify_everybody.html", context)
