"""Finds the members whom *Notify everybody*, *Notify the group* and the digest reach."""

from datetime import timedelta

from django.conf import settings
from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from accounts.mail import texts
from accounts.models import EmailState, Identity, Membership, Mute, Preferences, SiteProfile, User
from accounts.selectors.people import without_blocked

DIGEST_PERIOD = timedelta(days=7)
REMINDER_GAP = timedelta(hours=24)  # after the post's last notification


def select_members(author_id: int, group_id: int | None = None) -> QuerySet[User]:
    """Selects the members of the group, or else of the site, without the author."""
    return narrow_to_group(User.objects.members().exclude(id=author_id), group_id)


def narrow_to_group(users: QuerySet[User], group_id: int | None) -> QuerySet[User]:
    if not group_id:
        return users
    return users.filter(id__in=Membership.objects.filter(group=group_id).values("user_id"))


def select_notified(author_id: int, group_id: int | None = None) -> QuerySet[User]:
    mutes = Mute.objects.filter(
        Q(until=None) | Q(until__gt=timezone.now()), user_id=OuterRef("id"), target_id=author_id
    )
    members = select_members(author_id, group_id).filter(~Exists(mutes))
    return without_blocked(members, side="id", viewer_id=author_id)


def select_mailed(author_id: int, group_id: int | None = None) -> QuerySet[User]:
    return _keep_willing(select_notified(author_id, group_id), "mails_broadcasts")


def select_digest_readers() -> QuerySet[User]:
    """Selects the members who are away and have not refused the digest, if the site sends one."""
    is_away = Q(last_login=None) | Q(last_login__lt=timezone.now() - DIGEST_PERIOD)
    is_on = Exists(SiteProfile.objects.exclude(digest_since=None))
    members = _keep_willing(User.objects.members().filter(is_on, is_away), "mails_digest")
    return members if settings.MEMBERS_ONLY else members.none()


def select_with_mailbox() -> QuerySet[User]:
    return _keep_trusted(User.objects.members())


def _keep_willing(members: QuerySet[User], preference: str) -> QuerySet[User]:
    refusals = Preferences.objects.filter(user_id=OuterRef("id"), **{preference: False})
    return _keep_trusted(members).filter(~Exists(refusals)) if texts.can_send() else members.none()


def _keep_trusted(members: QuerySet[User]) -> QuerySet[User]:
    """Leaves out people whose single sign-on has expired, because they may have left."""
    return members.filter(
        ~Exists(Identity.objects.filter(user_id=OuterRef("id"), is_expired=True)),
        email_state__in=(EmailState.CONFIRMED, EmailState.ASSUMED),
    )
