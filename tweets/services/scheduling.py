"""Posts scheduled drafts at their time.

One transaction deletes a draft and writes its tweets. This makes leases unnecessary: a killed relay
does not leave anything locked, and if several relays race, only one can delete the row.
"""

import logging
from collections.abc import Sequence
from datetime import datetime, timedelta
from itertools import groupby

from django.db.models import Min, QuerySet
from django.utils import timezone
from django.utils.translation import gettext_noop

from common.database.transactions import atomic
from common.errors import OUTAGES, Conflict, Forbidden, Invalid, NotFound, ServiceError
from common.ids import new_id
from common.observability.metrics import SCHEDULED_OVERDUE
from grpc_services.clients import accounts
from grpc_services.clients.tweets import MENTIONED
from hydration.read import load_people
from hydration.visibility import People
from messaging import periodic
from messaging.events import DraftFailed
from messaging.outbox import publish
from messaging.watches import Now
from tweets.models import Draft
from tweets.services import threads
from tweets.services.drafts import saving

BATCH_SIZE = 100
# One call ends after this many batches, so that the relay can shut down promptly.
MAX_BATCHES = 20
# If a draft needs a service that is down, it is retried after this delay, so other drafts go first.
RETRY_AFTER = timedelta(seconds=1)

log = logging.getLogger(__name__)


def _overdue(now: datetime | Now) -> QuerySet[Draft]:
    """Selects the drafts whose time has passed, including those that wait for a retry."""
    return Draft.objects.filter(due_at__lte=now + RETRY_AFTER, scheduled_at__lte=now)


@periodic.high_frequency
@periodic.when(lambda now: _overdue(now).order_by("due_at"))
def post_due_drafts() -> None:
    now = timezone.now()
    oldest = _overdue(now).aggregate(at=Min("scheduled_at"))["at"]
    SCHEDULED_OVERDUE.set((now - oldest).total_seconds() if oldest else 0)
    if oldest is None:
        return
    for _ in range(MAX_BATCHES):
        due_drafts = list(
            Draft.objects.filter(due_at__lte=now).order_by("due_at", "position")[:BATCH_SIZE]
        )
        if not due_drafts:
            return
        _post_batch(due_drafts)


def _post_batch(due_drafts: Sequence[Draft]) -> None:
    """Posts the drafts. Suspensions are read from the accounts service, as the cache may lag."""
    user_ids = {draft.user_id for draft in due_drafts}
    absent_ids = accounts.find_hidden(user_ids, with_expired=True).user_ids
    expired_ids = absent_ids - accounts.find_hidden(absent_ids).user_ids
    left_ids = {id for id, user in accounts.get_users(expired_ids).items() if user.left_at}
    deleted_ids = accounts.find_deleted(absent_ids)
    authors = load_people(user_ids - absent_ids, viewer_id=None)
    for draft in due_drafts:
        if draft.user_id in deleted_ids:
            saving.remove_drafts_of(draft.user_id)
        elif draft.user_id in left_ids:
            _fail(draft, gettext_noop("your account was marked as left at that time"))
        elif draft.user_id in expired_ids:
            _fail(draft, gettext_noop("your single sign-on had expired at that time"))
        elif draft.user_id in absent_ids:
            _fail(draft, gettext_noop("your account was suspended at that time"))
    allowed_drafts = (draft for draft in due_drafts if draft.user_id not in absent_ids)
    for is_batchable, group in groupby(allowed_drafts, _is_batchable):
        batch = list(group)
        if not (is_batchable and _post_together(batch, authors)):
            for draft in batch:
                _post(draft, authors)


def _is_batchable(draft: Draft) -> bool:
    """Returns whether the draft is a single tweet without a parent, quote, chat or uploads.

    Posting such a draft does not lock any other tweet or chat.
    """
    is_single = len(draft.parts) == 1 and draft.visibility != MENTIONED
    return is_single and not (draft.reply_to or draft.media_ids or "quote_of" in draft.parts[0])


def _post_together(batch: Sequence[Draft], authors: People) -> bool:
    """Posts the drafts in one transaction, and returns False if that fails.

    Batching matters because many users schedule for the full hour.
    """
    try:
        unsaved_tweets = {draft.id: saving.prepare(draft, authors) for draft in batch}
        with atomic("tweets"):
            rows = Draft.objects.filter(id__in=unsaved_tweets).order_by("id").select_for_update()
            current_versions = set(rows.values_list("id", "updated_at"))
            ids = [draft.id for draft in batch if (draft.id, draft.updated_at) in current_versions]
            Draft.objects.filter(id__in=ids).delete()
            for id in ids:
                threads.write(unsaved_tweets[id])
    except Exception as error:  # `_post` finds the draft that caused it
        log.info("posting %d drafts one by one: %r", len(batch), error)
        return False
    return True


def _post(draft: Draft, authors: People) -> None:
    try:
        unsaved_tweets = saving.prepare(draft, authors)
        with atomic("tweets"):
            saving.replace_by_tweets(draft, unsaved_tweets, is_scheduled=True)
    except Conflict:
        return  # its author or another relay has already posted, changed or deleted the draft
    except (Invalid, Forbidden, NotFound) as refusal:
        reasons = (f"{name}: {problems[0]}" for name, problems in refusal.fields.items())
        _fail(draft, next(reasons, refusal.message))
    except (ServiceError, *OUTAGES) as outage:
        log.warning("%s is delayed: %s", draft, outage)
        draft.if_unchanged().update(due_at=timezone.now() + RETRY_AFTER)
    except Exception:  # one draft must not hold up all later ones
        log.exception("%s failed", draft)
        _fail(draft, gettext_noop("the server had an internal error"))


def _fail(draft: Draft, reason: str) -> None:
    """Unschedules the draft and records the reason. The event notifies its author."""
    now = timezone.now()
    with atomic("tweets"):
        if draft.if_unchanged().update(
            scheduled_at=None, due_at=None, failure=reason, updated_at=now, position=new_id()
        ):
            publish(DraftFailed(id=draft.id, user_id=draft.user_id, at=now), service="tweets")
