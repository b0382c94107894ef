"""Writes groups of muted words.

Each phrase stores a copy of its group's settings, so filtering does not need to read the groups.
"""

from collections.abc import Sequence
from typing import TypedDict, Unpack

from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Filter, FilterGroup
from accounts.services.filters import (
    FilterFields,
    check_phrase,
    publish_filters_changed,
    set_group_fields,
)
from accounts.services.owned import locked_owner
from common.database.transactions import with_new_id
from common.errors import Invalid, no_such
from common.ids import new_id
from common.text.phrases import normalise
from grpc_services.clients.filters import CONTEXTS, MAX_FILTERS


class PhraseChange(TypedDict, total=False):
    id: str  # without an id, the phrase is new
    phrase: str
    whole_word: bool
    delete: bool


def save_filter_group(
    *,
    user_id: int,
    group_id: int | None,
    title: str | None = None,
    phrases: Sequence[PhraseChange] = (),
    **group_settings: Unpack[FilterFields],
) -> selectors.Group:
    """Creates or changes a group with its phrases, atomically."""

    def write(id: int) -> selectors.Group:
        with locked_owner(user_id):
            FilterGroup.objects.filter(user_id=user_id, until__lt=timezone.now()).delete()
            groups = {group.row.id: group for group in selectors.list_filter_groups(user_id)}
            row, filters = (
                _pop_group(groups, group_id, user_id)
                if group_id
                else _new_group(id, user_id, len(groups))
            )
            row.title = title or row.title
            if not row.title:
                raise Invalid.of_field("title", _("is required"))
            set_group_fields(row, group_settings)
            new_filters = _change_phrases(row, filters, phrases)
            _check_phrases(
                new_filters, [word for group in groups.values() for word in group.filters]
            )

            row.save(force_insert=row._state.adding)
            Filter.objects.filter(id__in=[word.id for word in filters]).delete()
            Filter.objects.bulk_create(new_filters)
            publish_filters_changed([user_id])
        return selectors.Group(row, new_filters)

    return with_new_id(write, model=(FilterGroup, Filter))


def delete_filter_group(*, user_id: int, group_id: int) -> None:
    with locked_owner(user_id):
        groups = {group.row.id: group for group in selectors.list_filter_groups(user_id)}
        _group, filters = _pop_group(groups, group_id, user_id)
        FilterGroup.objects.filter(user_id=user_id, id=group_id).delete()
        Filter.objects.filter(id__in=[word.id for word in filters]).delete()
        publish_filters_changed([user_id])


def _new_group(id: int, user_id: int, num_groups: int) -> selectors.Group:
    permissions.mute_one_more_word.check(num_filters=num_groups, limit=MAX_FILTERS)
    return selectors.Group(
        FilterGroup(id=id, user_id=user_id, contexts=" ".join(CONTEXTS), action="hide"), []
    )


def _pop_group(groups: dict[int, selectors.Group], group_id: int, user_id: int) -> selectors.Group:
    """Removes the group from `groups` and returns it. Raises `NotFound` if it is not there."""
    permissions.use_filter.check(user_id=user_id, owner_id=user_id if group_id in groups else None)
    return groups.pop(group_id)


def _change_phrases(
    group: FilterGroup, filters: Sequence[Filter], changes: Sequence[PhraseChange]
) -> list[Filter]:
    filters_by_id = {str(word.id): word for word in filters}
    for change in changes:
        if "id" in change and change["id"] not in filters_by_id:
            raise no_such("phrase in this group")
        row = (
            filters_by_id[change["id"]]
            if "id" in change
            else Filter(id=new_id(), user_id=group.user_id, whole_word=True)
        )
        row.phrase, row.whole_word = (
            change.get("phrase", row.phrase),
            change.get("whole_word", row.whole_word),
        )
        filters_by_id[str(row.id)] = row
        if change.get("delete"):
            del filters_by_id[str(row.id)]
    for row in filters_by_id.values():
        row.group_id, row.contexts, row.action, row.until = (
            group.id,
            group.contexts,
            group.action,
            group.until,
        )
    return list(filters_by_id.values())


def _check_phrases(filters: Sequence[Filter], others: Sequence[Filter]) -> None:
    permissions.mute_one_more_word.check(
        num_filters=len(filters) + len(others) - 1, limit=MAX_FILTERS
    )
    muted_phrases = {normalise(word.phrase) for word in others}
    for word in filters:
        check_phrase(word.phrase, muted_phrases)
        muted_phrases.add(normalise(word.phrase))
