from collections.abc import Sequence

import orjson
from django.contrib import admin
from django.db.models import QuerySet
from django.http import HttpRequest
from django.utils.translation import gettext_lazy, pgettext, pgettext_lazy

from common.admin import LargeTableAdmin
from common.ids import parse_id
from messaging.models import OutboxEvent

_HIDDEN_FIELDS = {
    *("content", "other_texts", "texts", "preview", "link_keys"),
    *("tag", "tags", "changed_tags", "display_name", "detail", "reporter_ids"),
}


class StateFilter(admin.SimpleListFilter):
    title = gettext_lazy("state")
    parameter_name = "state"

    def lookups(
        self, request: HttpRequest, model_admin: admin.ModelAdmin[OutboxEvent]
    ) -> Sequence[tuple[str, str]]:
        return [
            ("pending", pgettext("event", "pending")),
            ("published", pgettext("event", "published")),
        ]

    def queryset(
        self, request: HttpRequest, queryset: QuerySet[OutboxEvent]
    ) -> QuerySet[OutboxEvent]:
        if self.value() == "pending":
            return queryset.filter(published_at__isnull=True)
        if self.value() == "published":
            return queryset.filter(published_at__isnull=False)
        return queryset


@admin.register(OutboxEvent)
class OutboxEventAdmin(LargeTableAdmin):
    """Shows the outbox of the admin's own database."""

    staff_may = frozenset({"view"})
    actions = None

    list_display = ("id", "routing_key", "content", "created_at", "published_at")
    fields = readonly_fields = (*list_display, "traceparent")
    list_filter = (StateFilter,)
    search_fields = ("id",)
    search_help_text = gettext_lazy("An event's id, or a routing key such as tweet.created")

    @admin.display(description=pgettext_lazy("of an event", "Body"))
    def content(self, event: OutboxEvent) -> str:
        """Returns the event's body without people's words or the reporters' ids."""
        body = orjson.loads(event.body)
        return orjson.dumps(body | dict.fromkeys(_HIDDEN_FIELDS & body.keys(), "(hidden)")).decode()

    def get_search_results(
        self, request: HttpRequest, queryset: QuerySet[OutboxEvent], search_term: str
    ) -> tuple[QuerySet[OutboxEvent], bool]:
        term = search_term.strip()
        if not term:
            return queryset, False
        id = parse_id(term)
        return (queryset.filter(id=id) if id else queryset.filter(routing_key=term)), False
