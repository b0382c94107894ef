"""Finds the members whom *Notify everybody* and *Notify the group* reach."""

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils import timezone

from accounts.mail import texts
from accounts.models import EmailState, Identity, Membership, Mute, Preferences, User
from accounts.selectors.people import without_blocked


def select_notified(author_id: int, group_id: int | None = None) -> QuerySet[User]:
    mutes = Mute.objects.filter(
        Q(until=None) | Q(until__gt=timezone.now()), user_id=OuterRef("id"), target_id=author_id
    )
    members = User.objects.members().exclude(id=author_id).filter(~Exists(mutes))
    if group_id:
        members = members.filter(id__in=Membership.objects.filter(group=group_id).values("user_id"))
    return without_blocked(members, side="id", viewer_id=author_id)


def select_mailed(author_id: int, group_id: int | None = None) -> QuerySet[User]:
    """Leaves out people whose single sign-on has expired, because they may have left."""
    if not texts.can_send():
        return select_notified(author_id).none()
    return select_notified(author_id, group_id).filter(
        ~Exists(Preferences.objects.filter(user_id=OuterRef("id"), mails_broadcasts=False)),
        ~Exists(Identity.objects.filter(user_id=OuterRef("id"), is_expired=True)),
        email_state__in=(EmailState.CONFIRMED, EmailState.ASSUMED),
    )
