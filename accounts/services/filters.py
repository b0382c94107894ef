"""Creates, changes and deletes muted words. `hydration.filters` applies them."""

from collections.abc import Collection, Container, Sequence
from datetime import timedelta
from typing import TypedDict, Unpack

from django.utils import timezone
from django.utils.translation import gettext as _

from accounts import permissions, selectors
from accounts.models import Filter, FilterGroup
from accounts.services.owned import create_once, locked_owner
from common.database.transactions import atomic
from common.errors import Conflict, Invalid
from common.ids import new_id
from common.text.phrases import normalise
from grpc_services.clients.filters import CONTEXTS, MAX_FILTERS
from hydration.invalidate import Change, drop_after_commit
from messaging import outbox, periodic
from messaging.events import FiltersChanged

# The number of expired filters that one transaction deletes.
_BATCH_SIZE = 500


class FilterFields(TypedDict, total=False):
    phrase: str
    whole_word: bool
    contexts: Sequence[str]
    action: str
    duration: int  # seconds from now; 0 means that the filter never expires


def create_filter(
    *, user_id: int, key: str | None = None, **fields: Unpack[FilterFields]
) -> Filter:
    """Creates a filter.

    By default it matches whole words, hides matching tweets in all contexts, and never expires.
    """

    def admit(row: Filter) -> None:
        num_filters = Filter.objects.filter(user_id=user_id).count()
        permissions.mute_one_more_word.check(num_filters=num_filters, limit=MAX_FILTERS)
        _check_phrase(row)
        publish_filters_changed([user_id])

    row = Filter(user_id=user_id, whole_word=True, contexts=" ".join(CONTEXTS), action="hide")
    _set_fields(row, fields)
    return create_once(row, key=key, request=sorted(fields.items()), admit=admit)


def update_filter(*, user_id: int, filter_id: int, **fields: Unpack[FilterFields]) -> Filter:
    with locked_owner(user_id):
        row = selectors.get_filter(filter_id, user_id=user_id)
        old_settings = (row.contexts, row.action, row.until)
        _set_fields(row, fields)
        _check_phrase(row)
        if row.group_id and old_settings != (row.contexts, row.action, row.until):
            _leave_group(row)
        row.save()
        publish_filters_changed([user_id])
    return row


def delete_filter(*, user_id: int, filter_id: int) -> None:
    with locked_owner(user_id):
        selectors.get_filter(filter_id, user_id=user_id).delete()
        publish_filters_changed([user_id])


@periodic.when(lambda now: Filter.objects.filter(until__lt=now).order_by("until"))
def end_filters() -> int:
    """Deletes a batch of expired filters. Returns their number.

    Reads already ignore expired filters. The published event makes the notifications service show
    the notifications that the filters had hidden.
    """
    expired_filters = Filter.objects.filter(until__lt=timezone.now())
    with atomic("accounts"):
        rows = list(
            expired_filters.order_by("until").select_for_update(skip_locked=True)[:_BATCH_SIZE]
        )
        expired_filters.filter(id__in=[row.id for row in rows]).delete()
        publish_filters_changed({row.user_id for row in rows})
    return len(rows)


def _leave_group(row: Filter) -> None:
    """Takes the phrase out of its group. A group that shares the phrase's id gets a new id."""
    group, others = (
        FilterGroup.objects.filter(id=row.group_id or 0),
        Filter.objects.exclude(id=row.id),
    )
    members = others.filter(user_id=row.user_id, group_id=row.group_id)
    if not members.exists():
        group.delete()
    elif row.group_id == row.id:
        group.update(id=(id := new_id()))
        members.update(group_id=id)
    row.group_id = None


def _set_fields(row: Filter, fields: FilterFields) -> None:
    row.phrase = fields.get("phrase", row.phrase)
    row.whole_word = fields.get("whole_word", row.whole_word)
    set_group_fields(row, fields)


def set_group_fields(row: Filter | FilterGroup, fields: FilterFields) -> None:
    """Sets the action, the contexts and the expiry, which the phrases of a group share."""
    row.action = fields.get("action", row.action)
    if "contexts" in fields:
        row.contexts = " ".join(context for context in CONTEXTS if context in fields["contexts"])
    if (seconds := fields.get("duration")) is not None:
        row.until = timezone.now() + timedelta(seconds=seconds) if seconds else None


def _check_phrase(row: Filter) -> None:
    others = selectors.list_filters(row.user_id, cursor=None, limit=MAX_FILTERS).items
    check_phrase(row.phrase, {normalise(other.phrase) for other in others if other.id != row.id})


def check_phrase(phrase: str, muted_phrases: Container[str]) -> None:
    """Refuses an empty or duplicate phrase.

    `muted_phrases` contains the user's other phrases, in normalised form.
    """
    if not (normalised := normalise(phrase)):
        raise Invalid.of_field("phrase", _("must contain a letter, a digit or a sign"))
    if normalised in muted_phrases:
        raise Conflict.of_field("phrase", _("is muted already; change that entry instead"))


def publish_filters_changed(user_ids: Collection[int]) -> None:
    drop_after_commit("accounts", Change(filters_of=user_ids))
    now = timezone.now()
    outbox.publish(*(FiltersChanged(user_id=id, at=now) for id in user_ids), service="accounts")
