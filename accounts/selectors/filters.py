"""Reads of muted words."""

from collections.abc import Collection
from typing import NamedTuple, cast

from django.db.models import Q, QuerySet
from django.utils import timezone

from accounts import models, permissions
from common.http.pagination import Page, cut
from common.ids import MAX_ID
from grpc_services.clients.filters import Action, Filter


class Group(NamedTuple):
    row: models.FilterGroup  # unsaved for a phrase outside any group, whose id it has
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
    """Raises `NotFound` unless it is the user's."""
    row = _current().filter(id=filter_id).first()
    permissions.use_filter.check(user_id=user_id, owner_id=row.user_id if row else None)
    assert row is not None  # refused by the rule
    return row


def list_filters(user_id: int, *, cursor: int | None, limit: int) -> Page[Filter]:
    """The newest first."""
    rows = _current().filter(user_id=user_id, id__lt=cursor or MAX_ID).order_by("-id")
    return cut(list(map(as_filter, rows[: limit + 1])), limit, key=lambda one: one.id)


def list_filter_groups(user_id: int) -> list[Group]:
    """The newest first, without those whose time is up. A lone phrase is a group of its own."""
    rows = models.FilterGroup.objects.filter(_is_current(), user_id=user_id)
    groups = {row.id: Group(row, []) for row in rows}
    for one in _current().filter(user_id=user_id).order_by("id"):
        if one.group_id in groups:
            groups[one.group_id].filters.append(one)
        else:
            shared = {"contexts": one.contexts, "action": one.action, "until": one.until}
            row = models.FilterGroup(id=one.id, user_id=user_id, title=one.phrase, **shared)
            groups.setdefault(one.id, Group(row, [])).filters.append(one)
    return [groups[id] for id in sorted(groups, reverse=True)]


def find_filters(user_ids: Collection[int]) -> QuerySet[models.Filter]:
    """The newest first, with those that have ended and are not deleted yet."""
    return models.Filter.objects.filter(user_id__in=user_ids).order_by("-id")


def _current() -> QuerySet[models.Filter]:
    return models.Filter.objects.filter(_is_current())


def _is_current() -> Q:
    return Q(until=None) | Q(until__gt=timezone.now())
