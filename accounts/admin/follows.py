"""The admin's read-only list of follows."""

from django.contrib import admin
from django.db.models import Q, QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext_lazy

from accounts import permissions, selectors
from accounts.models import Follow
from common.admin import LargeTableAdmin
from common.ids import parse_id_unless_username


@admin.register(Follow)
class FollowAdmin(LargeTableAdmin):
    staff_may = permissions.STAFF_MAY["follow"]
    actions = None
    list_display = ("follower", "following", "created_at")
    list_select_related = ("follower", "following")
    search_fields = ("follower",)
    search_help_text = gettext_lazy("The id or the username of the follower or the followed user")

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[Follow], search_term: str
    ) -> tuple[QuerySet[Follow], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        user_id = parse_id_unless_username(term)
        if user_id is None:
            user_id = next((user.id for user in selectors.get_accounts_named([term])), None)
        return queryset.filter(Q(follower_id=user_id) | Q(following_id=user_id)), False
