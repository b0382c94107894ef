"""Reads of muted words."""

from collections.abc import Collection
from typing import NamedTuple, cast

from django.db.models import Q, QuerySet
from django.utils import timezone

from accounts import models, permissions
from common.http.pagination import Page, cut_page
from common.ids import MAX_ID
from grpc_services.clients.filters import Action, Filter


class Group(NamedTuple):
    row: models.FilterGroup  # for an ungrouped phrase, an unsaved row with the phrase's id
    filters: list[models.Filter]  # the oldest first


def as_filter(row: models.Filter) -> Filter:
    return Filter(
        id=row.id,
        phrase=row.phrase,
        whole_word=row.whole_word,
        contexts=tuple(row.contexts.split()),
        action=cast(Action, row.action),
        until=row.until,
    )


def get_filter(filter_id: int, *, user_id: int) -> models.Filter:
    """Returns one of the user's unexpired filters, or raises `NotFound`."""
    row = _unexpired_filters().filter(id=filter_id).first()
    permissions.use_filter.check(user_id=user_id, owner_id=row.user_id if row else None)
    assert row is not None  # the permission check has raised otherwise
    return row


def list_filters(user_id: int, *, cursor: int | None, limit: int) -> Page[Filter]:
    """Returns a page of the user's unexpired filters, newest first."""
    rows = _unexpired_filters().filter(user_id=user_id, id__lt=cursor or MAX_ID).order_by("-id")
    return cut_page(
        list(map(as_filter, rows[: limit + 1])), limit, key=lambda muted_word: muted_word.id
    )


def list_filter_groups(user_id: int) -> list[Group]:
    """Returns the unexpired groups, newest first. An ungrouped phrase forms its own group."""
    rows = models.FilterGroup.objects.filter(_is_unexpired(), user_id=user_id)
    groups = {row.id: Group(row, []) for row in rows}
    for muted_word in _unexpired_filters().filter(user_id=user_id).order_by("id"):
        if muted_word.group_id in groups:
            groups[muted_word.group_id].filters.append(muted_word)
        else:
            shared_fields = {
                "contexts": muted_word.contexts,
                "action": muted_word.action,
                "until": muted_word.until,
            }
            row = models.FilterGroup(
                id=muted_word.id, user_id=user_id, title=muted_word.phrase, **shared_fields
            )
            groups.setdefault(muted_word.id, Group(row, [])).filters.append(muted_word)
    return [groups[id] for id in sorted(groups, reverse=True)]


def find_filters(user_ids: Collection[int]) -> QuerySet[models.Filter]:
    """Returns the users' filters, newest first, including expired filters not yet deleted."""
    return models.Filter.objects.filter(user_id__in=user_ids).order_by("-id")


def _unexpired_filters() -> QuerySet[models.Filter]:
    return models.Filter.objects.filter(_is_unexpired())


def _is_unexpired() -> Q:
    return Q(until=None) | Q(until__gt=timezone.now())
