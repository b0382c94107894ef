"""Blocks, mutes and notes. All of these writes are idempotent."""

from datetime import timedelta

from django.utils import timezone

from accounts.models import Block, ListMember, Mute, Note
from accounts.services.relations.follows import end_follow, end_request
from accounts.services.relations.pairs import locked_pair
from common.database.transactions import atomic, with_new_id
from messaging import outbox, periodic
from messaging.events import UserBlocked, UserMuted, UserUnblocked, UserUnmuted

# The number of expired mutes that one transaction deletes.
_BATCH_SIZE = 500


def block(*, user_id: int, target_id: int) -> None:
    """Blocks the target, and ends the follows, requests and list memberships between the two."""

    def write(id: int) -> None:
        with locked_pair(user_id, target_id, is_protective=True, revokes_access=True) as pair:
            if not pair.relation.blocking:
                begin_block(id, user_id, target_id)

    with_new_id(write, model=Block)


def begin_block(id: int, user_id: int, target_id: int) -> None:
    """Writes a new block. The caller must lock both users."""
    Block(id=id, user_id=user_id, target_id=target_id).save(force_insert=True)
    for ids in ((user_id, target_id), (target_id, user_id)):
        end_follow(*ids)
        end_request(*ids)
        ListMember.objects.filter(user_id=ids[0], target_id=ids[1]).delete()
    outbox.publish(
        UserBlocked(user_id=user_id, blocked_id=target_id, at=timezone.now()),
        service="accounts",
    )


def unblock(*, user_id: int, target_id: int) -> None:
    """Removes the block. It does not restore the follows that the block ended."""
    with locked_pair(user_id, target_id, is_protective=True):
        end_block(user_id, target_id)


def end_block(user_id: int, target_id: int) -> None:
    """Deletes the block if it exists. The caller must lock both users."""
    if Block.objects.filter(user_id=user_id, target_id=target_id).delete()[0]:
        outbox.publish(
            UserUnblocked(user_id=user_id, blocked_id=target_id, at=timezone.now()),
            service="accounts",
        )


def mute(
    *,
    user_id: int,
    target_id: int,
    duration: int | None = None,
    notifications: bool = True,
) -> None:
    """Hides the target's tweets, and optionally notifications, for `duration` seconds or for ever.

    Muting again replaces the earlier mute.
    """

    def write(id: int) -> None:
        now = timezone.now()
        values = {
            "until": now + timedelta(seconds=duration) if duration else None,
            "hides_notifications": notifications,
        }
        with locked_pair(user_id, target_id, is_protective=True):
            Mute.objects.update_or_create(
                user_id=user_id,
                target_id=target_id,
                defaults=values,
                create_defaults=values | {"id": id},
            )
            outbox.publish(
                UserMuted(user_id=user_id, muted_id=target_id, at=now), service="accounts"
            )

    with_new_id(write, model=Mute)


def unmute(*, user_id: int, target_id: int) -> None:
    with locked_pair(user_id, target_id, is_protective=True):
        if Mute.objects.filter(user_id=user_id, target_id=target_id).delete()[0]:
            outbox.publish(
                UserUnmuted(user_id=user_id, muted_id=target_id, at=timezone.now()),
                service="accounts",
            )


@periodic.when(lambda now: Mute.objects.filter(until__lt=now).order_by("until"))
def end_mutes() -> int:
    """Deletes a batch of expired mutes. Returns their number.

    Reads of relations already ignore expired mutes. The `UserUnmuted` event lets other services
    show the items that they had marked as hidden because of the mute.
    """
    now = timezone.now()
    expired_mutes = Mute.objects.filter(until__lt=now)
    with atomic("accounts"):
        mutes = list(
            expired_mutes.order_by("until").select_for_update(skip_locked=True)[:_BATCH_SIZE]
        )
        expired_mutes.filter(id__in=[mute.id for mute in mutes]).delete()
        outbox.publish(
            *(UserUnmuted(user_id=mute.user_id, muted_id=mute.target_id, at=now) for mute in mutes),
            service="accounts",
        )
    return len(mutes)


def write_note(*, user_id: int, target_id: int, note: str) -> None:
    """Replaces the user's private note about the target. An empty `note` deletes it."""

    def write(id: int) -> None:
        with locked_pair(user_id, target_id, is_protective=True):
            notes = Note.objects.filter(user_id=user_id, target_id=target_id)
            if not note:
                notes.delete()
            elif not notes.update(text=note):
                Note(id=id, user_id=user_id, target_id=target_id, text=note).save(force_insert=True)

    with_new_id(write, model=Note)
