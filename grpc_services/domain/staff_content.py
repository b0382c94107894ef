"""The base ModelAdmin for tweets and uploads. Only a superuser may delete the staff's content."""

from typing import Any

from django.contrib import messages
from django.contrib.admin.helpers import ACTION_CHECKBOX_NAME
from django.db.models import QuerySet
from django.forms import BooleanField
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils.translation import gettext as _

from common.admin import MAX_SELECTED, LargeTableAdmin
from common.errors import Unavailable
from common.ids import parse_id
from common.permissions import may_moderate
from grpc_services.clients import enforcement


class ContentAdmin(LargeTableAdmin):
    """An admin that refuses to delete content of accounts that the user may not moderate.

    The check calls the accounts service, so it runs before Django's views begin their transaction.
    """

    def delete_view(
        self, request: HttpRequest, object_id: str, *args: Any, **kwargs: Any
    ) -> HttpResponse:
        selection = self.get_queryset(request).filter(id=parse_id(object_id) or 0)
        if self.has_delete_permission(request) and self._refuse(request, selection):
            name = f"admin:{self.opts.app_label}_{self.opts.model_name}_changelist"
            return HttpResponseRedirect(reverse(name))
        return super().delete_view(request, object_id, *args, **kwargs)

    def response_action(
        self, request: HttpRequest, queryset: QuerySet[Any], *args: Any, **kwargs: Any
    ) -> HttpResponse | None:
        if BooleanField().to_python(request.POST.get("select_across")):
            selection = queryset[: MAX_SELECTED + 1]  # the base class refuses more
        else:
            selection = queryset.filter(id__in=request.POST.getlist(ACTION_CHECKBOX_NAME))
        if self._refuse(request, selection):
            return HttpResponseRedirect(request.get_full_path())
        return super().response_action(request, queryset, *args, **kwargs)

    def _refuse(self, request: HttpRequest, selection: QuerySet[Any]) -> bool:
        """Shows an error and returns True if the user may not delete the selected rows."""
        by_superuser = getattr(request.user, "is_superuser", False)
        if may_moderate(by_superuser=by_superuser, target_is_staff=True):
            return False
        try:
            owners = enforcement.get_standings(set(selection.values_list("user_id", flat=True)))
        except Unavailable:
            # Translators: "accounts" is a part of the site. Say so, and leave out its name.
            messages.error(request, _("Nothing was deleted, because accounts is down. Try again."))
            return True
        staff = sorted(f"@{owner.username}" for owner in owners.values() if owner.is_staff)
        if staff:
            names = ", ".join(staff)
            problem = _("Nothing was deleted. Only an administrator can act on %(names)s.") % {
                "names": names
            }
            messages.error(request, problem)
        return bool(staff)
