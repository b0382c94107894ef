"""Saves, changes, posts and deletes drafts. `scheduling` posts the scheduled drafts when due."""

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import TypedDict, Unpack

from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic, lock, with_new_id
from common.errors import Conflict, Invalid
from common.fediverse.handles import find_mentioned_names
from common.ids import MAX_ID, created_at, first_id_at, new_id
from grpc_services.clients import media
from grpc_services.clients.tweets import FOLLOWERS, MENTIONED, PUBLIC, Tweet
from hydration.shapes import Json
from hydration.visibility import People
from messaging.events import DraftFailureCleared
from messaging.outbox import publish
from tweets.models import Draft, DraftMedia, TweetMedia
from tweets.rules import addressing
from tweets.rules.groups import choose_group
from tweets.rules.policies import misplaced_reply_policy
from tweets.selectors.drafts import get_own_draft
from tweets.services import threads
from tweets.services.drafts import handles, references
from tweets.services.drafts.audience import find_parent, set_audience
from tweets.services.idempotency import RecordIds, create_once
from tweets.services.posting import upload_in_use_error
from tweets.services.threads import ThreadAudience
from tweets.text.entities import index_mentions

# These limits are per user. Scheduled tweets count as drafts.
MAX_DRAFTS = 300
MAX_SCHEDULE_AHEAD = timedelta(days=730)
# Mastodon's API has no drafts, so apps such as Moshidon schedule one for this time or later.
NEVER = datetime(5000, 1, 1, tzinfo=UTC)
# How many tweets a user may schedule within a minute of each other. More would flood feeds and
# delay other users' scheduled tweets.
MAX_SCHEDULED_PER_MINUTE = 60
_MINUTE = timedelta(minutes=1)


class DraftFields(TypedDict, total=False):
    """The columns of a draft that its author chooses."""

    parts: Sequence[Json]
    reply_to: int | None
    visibility: str
    widest: str  # narrows the default visibility of a new draft
    recipient_ids: Sequence[int]  # empty for none
    group_id: int | None
    scheduled_at: datetime | None


def save_draft(
    *, user_id: int, idempotency_key: str | None = None, **fields: Unpack[DraftFields]
) -> Draft:
    """Saves a new draft.

    If the idempotency key was used before, it returns that draft in its current state, or raises
    `NotFound` if the draft has been posted or deleted.
    """
    draft = Draft(user_id=user_id)

    def insert(id: int, record: RecordIds) -> list[int]:
        draft.id = id
        with atomic("tweets"):
            _lock_drafts_of(user_id)
            if Draft.objects.filter(user_id=user_id).count() >= MAX_DRAFTS:
                raise Invalid(
                    _("you have %(limit)s drafts and scheduled tweets; delete one first")
                    % {"limit": MAX_DRAFTS}
                )
            _store(draft, is_new=True)
            record([id])
        return [id]

    def create(record: RecordIds) -> list[int]:
        _check_time(fields.get("scheduled_at"))
        _apply(draft, fields)
        _check_posts(draft)
        if draft.scheduled_at:
            threads.check_post_rate(user_id, draft.parts)
        return with_new_id(lambda id: insert(id, record), model=Draft)

    [id] = create_once(create, user_id=user_id, key=idempotency_key, request=["draft", fields])
    return draft if id == draft.id else get_own_draft(id, user_id=user_id)


def change_draft(*, draft_id: int, user_id: int, **changes: Unpack[DraftFields]) -> Draft:
    """Changes the draft, and clears its failure."""
    draft = get_own_draft(draft_id, user_id=user_id)
    num_counted = len(draft.parts) if draft.scheduled_at else 0
    was_scheduled = bool(draft.scheduled_at)
    _check_time(changes.get("scheduled_at"))
    _apply(draft, changes)
    if not was_scheduled:  # local @names are resolved afresh when the draft is scheduled again
        draft.meanings = handles.get_owners(draft) or None
    # Unscheduling skips the checks, so that it does not depend on other services.
    if draft.scheduled_at or "parts" in changes:
        _check_posts(draft)
    if draft.scheduled_at:
        threads.check_post_rate(user_id, draft.parts[num_counted:])
    with atomic("tweets"):
        _lock_drafts_of(user_id)
        if not draft.if_unchanged().select_for_update().exists():
            raise _conflict_error()
        _clear_failure(draft)
        _store(draft, is_new=False)
    return draft


def delete_draft(*, draft_id: int, user_id: int) -> None:
    with atomic("tweets"):
        _remove(get_own_draft(draft_id, user_id=user_id))


def post_draft(*, draft_id: int, user_id: int, idempotency_key: str | None = None) -> list[int]:
    """Posts the draft now. Returns the ids of the tweets."""

    def create(record: RecordIds) -> list[int]:
        draft = get_own_draft(draft_id, user_id=user_id)
        unsaved_tweets = prepare(draft)
        threads.check_post_rate(user_id, draft.parts)
        with atomic("tweets"):
            ids = replace_by_tweets(draft, unsaved_tweets)
            record(ids)
        return ids

    return create_once(create, user_id=user_id, key=idempotency_key, request=["post", draft_id])


def prepare(draft: Draft, author: People | None = None) -> list[Tweet]:
    """Builds the draft's unsaved tweets.

    Refuses a scheduled private draft if one of its @names now belongs to another account, and
    any draft if a remote handle does.
    """
    audience = ThreadAudience(
        reply_to=draft.reply_to,
        visibility="" if draft.widest_visibility or draft.recipient_ids else draft.visibility,
        widest=draft.widest_visibility or PUBLIC,
        recipient_ids=draft.recipient_ids or (),
        group_id=draft.group_id,
    )
    tweets = threads.prepare(draft.user_id, draft.parts, audience, author)
    handles.check_owners(draft, tweets)
    if draft.scheduled_at and draft.meanings and tweets[0].visibility in (FOLLOWERS, MENTIONED):
        for name, user_id in _find_name_owners(tweets).items():
            if draft.meanings.get(name, user_id) != user_id:
                raise Invalid(
                    _(
                        "@%(name)s no longer means the same account as when you scheduled this; "
                        "check the name"
                    )
                    % {"name": name}
                )
    return tweets


def replace_by_tweets(
    draft: Draft, unsaved_tweets: Sequence[Tweet], *, is_scheduled: bool = False
) -> list[int]:
    """Deletes the draft and writes its tweets, in the caller's transaction.

    Raises `Conflict` if the draft has changed since it was read.
    """
    _remove(draft)
    return threads.write(unsaved_tweets, is_scheduled=is_scheduled)


def remove_drafts_of(user_id: int) -> bool:
    """Deletes the drafts of a deleted account. Returns whether it had any."""
    drafts = Draft.objects.filter(user_id=user_id)
    if not drafts.exists():
        return False
    with atomic("tweets"):
        DraftMedia.objects.filter(draft_id__in=drafts.values("id")).delete()
        references.forget(drafts.values_list("id", flat=True))
        drafts.delete()
    return True


def _apply(draft: Draft, fields: DraftFields) -> None:
    draft.parts = fields.get("parts", draft.parts)
    draft.scheduled_at = fields.get("scheduled_at", draft.scheduled_at)
    reply_to = fields.get("reply_to", draft.reply_to)
    visibility, parent = fields.get("visibility"), find_parent(reply_to, draft.user_id)
    draft.group_id = _choose_group(draft, fields, parent)
    if draft.group_id:
        draft.reply_to, draft.recipient_ids = reply_to, None
        draft.visibility = draft.widest = ""
        return

    draft.recipient_ids = fields.get("recipient_ids", draft.recipient_ids) or None
    if draft.recipient_ids:
        addressing.check_recipient_list(
            draft.recipient_ids, author_id=draft.user_id, visibility=visibility
        )
        visibility = MENTIONED
    draft.widest = fields.get("widest", draft.widest)
    set_audience(draft, visibility=visibility, reply_to=reply_to, parent=parent)


def _choose_group(draft: Draft, fields: DraftFields, parent: Tweet | None) -> int | None:
    """Lets only an explicit choice take a draft out of its group, or a private draft into one."""
    visibility, recipient_ids = fields.get("visibility"), fields.get("recipient_ids")
    if not fields.get("group_id"):
        visibility = fields.get("visibility", draft.visibility)
        recipient_ids = fields.get("recipient_ids", draft.recipient_ids)
    return choose_group(
        fields.get("group_id", None if visibility or recipient_ids else draft.group_id),
        parent=parent,
        has_visibility=bool(visibility),
        has_recipients=bool(recipient_ids),
    )


def _check_time(moment: datetime | None) -> None:
    now = timezone.now()
    if moment and moment <= now:
        raise Invalid.of_field("scheduled_at", _("must be in the future"))
    if moment and now + MAX_SCHEDULE_AHEAD < moment < NEVER:
        raise Invalid.of_field(
            "scheduled_at", _("must be within %(limit)s days") % {"limit": MAX_SCHEDULE_AHEAD.days}
        )


def _check_posts(draft: Draft) -> None:
    """Validates a scheduled draft as if it were being posted. Other drafts may be unfinished.

    In both cases it claims the new uploads, so that the media service does not prune them before
    the draft is stored.
    """
    handles.record_owners(draft)
    if draft.scheduled_at:
        draft.meanings = _find_name_owners(prepare(draft)) | handles.get_owners(draft)
        return
    claimed_ids = set(
        DraftMedia.objects.filter(draft_id=draft.id or 0).values_list("pk", flat=True)
    )
    for index, post in enumerate(draft.parts):
        if "reply_policy" in post and (index or draft.reply_to):
            with threads.errors_of_post(index):
                raise misplaced_reply_policy()
        ids = list(map(int, post.get("media_ids", ())))
        # Uploads that the draft already has are not claimed again. Otherwise an upload that was
        # removed in the meantime would prevent saving changes to the other posts.
        if not claimed_ids.issuperset(ids):
            with threads.errors_of_post(index):
                media.claim(ids, owner_id=draft.user_id, purpose="tweet")


def _find_name_owners(tweets: Sequence[Tweet]) -> dict[str, int | None]:
    # In a direct message with stored recipients, @names are plain text.
    tweets = [tweet for tweet in tweets if tweet.addressed_ids is None]
    ids = {
        name: mention.user_id for tweet in tweets for name, mention in index_mentions(tweet).items()
    }
    return {name: ids.get(name) for tweet in tweets for name in find_mentioned_names(tweet.content)}


def _lock_drafts_of(user_id: int) -> None:
    lock("tweets", f"drafts of {user_id}")


def _store(draft: Draft, *, is_new: bool) -> None:
    draft.updated_at, draft.due_at = timezone.now(), draft.scheduled_at
    if not draft.scheduled_at:
        draft.position = new_id()
    elif draft.scheduled_at < NEVER:
        draft.position = _find_position(draft, draft.scheduled_at)
    else:  # no id can encode its time, so it only sorts after the drafts that will be posted
        draft.due_at, draft.position = None, MAX_ID // 2 + draft.id
    draft.save(force_insert=is_new)
    _hold_media(draft)
    references.record(draft)


def _find_position(draft: Draft, moment: datetime) -> int:
    """Returns a position after the author's other drafts of the same time.

    Raises `Invalid` if too many tweets are scheduled within a minute.
    """
    nearby_drafts = Draft.objects.filter(
        user_id=draft.user_id, scheduled_at__gt=moment - _MINUTE, scheduled_at__lt=moment + _MINUTE
    ).exclude(id=draft.id)
    if sum(len(other.parts) for other in (draft, *nearby_drafts)) > MAX_SCHEDULED_PER_MINUTE:
        problem = _("must be another minute: at most %(limit)s of your tweets fit into one") % {
            "limit": MAX_SCHEDULED_PER_MINUTE
        }
        raise Invalid.of_field("scheduled_at", problem)
    if draft.position and created_at(draft.position) == moment:
        return draft.position  # an edit keeps the order
    positions = [other.position + 1 for other in nearby_drafts if other.scheduled_at == moment]
    return max(positions, default=first_id_at(moment))


def _hold_media(draft: Draft) -> None:
    DraftMedia.objects.filter(draft_id=draft.id).delete()
    ids = draft.media_ids
    drafted_ids = set(DraftMedia.objects.filter(pk__in=ids).values_list("pk", flat=True))
    to_post = ids if draft.scheduled_at else []
    posted_ids = set(TweetMedia.objects.filter(pk__in=to_post).values_list("pk", flat=True))
    for index, post in enumerate(draft.parts):
        post_media_ids = set(map(int, post.get("media_ids", ())))
        with threads.errors_of_post(index):
            if post_media_ids & posted_ids:
                raise upload_in_use_error()
            if post_media_ids & drafted_ids:
                problem = _("another draft or part has this upload; upload the file again")
                raise Invalid.of_field("media_ids", problem)
        drafted_ids |= post_media_ids
    DraftMedia.objects.bulk_create(DraftMedia(media_id=id, draft_id=draft.id) for id in ids)


def _remove(draft: Draft) -> None:
    num_deleted, _counts = draft.if_unchanged().delete()
    if not num_deleted:
        raise _conflict_error()
    if draft.media_ids:
        DraftMedia.objects.filter(draft_id=draft.id).delete()
    references.forget([draft.id])
    _clear_failure(draft)


def _clear_failure(draft: Draft) -> None:
    if draft.failure:
        draft.failure = ""
        event = DraftFailureCleared(id=draft.id, user_id=draft.user_id, at=timezone.now())
        publish(event, service="tweets")


def _conflict_error() -> Conflict:
    return Conflict(_("the draft was posted, changed or deleted just now; load it again"))
