"""Keeps replaced e-mail addresses, and decides which of them can take the account back."""

from django.db.models import Q, QuerySet
from django.utils import timezone

from accounts import permissions, selectors
from accounts.models import FormerEmail, Identity, User
from accounts.selectors.auth.factors import select_factors_before
from accounts.selectors.former_emails import find_reclaimable
from common.database.transactions import prune
from common.ids import new_id
from common.limits.periods import FORMER_EMAIL_RETENTION


def keep_replaced_by_owner(user: User) -> None:
    """Call it before `new_email` replaces the address of the locked user.

    A return to a former address cancels the changes since then. Otherwise a thief could give the
    address back, and keep a link that outlasts the owner's.
    """
    if earlier := find_reclaimable(user_id=user.id, email=user.new_email):
        select_later(earlier).delete()
        if user.two_factor and _may_reclaim(user):  # the factor may be the thief's
            _renew_for_factor(earlier)
        else:
            earlier.delete()
    else:
        _keep(user, has_link=_may_reclaim(user))


def keep_for_first_factor(user: User) -> None:
    """Lets the locked user's mailbox undo the factor that has just turned two-step log-in on."""
    if not _may_reclaim(user):
        return
    if earlier := find_reclaimable(user_id=user.id, email=user.email, is_for_factor=True):
        _renew_for_factor(earlier)
    else:
        _keep(user, has_link=True, is_for_factor=True)


def _renew_for_factor(former: FormerEmail) -> None:
    former.is_for_factor, former.replaced_at = True, timezone.now()
    former.save()


def keep_replaced_by_staff(user: User) -> None:
    void_reclaim_links(user)
    _keep(user, has_link=False)


def void_reclaim_links(user: User) -> None:
    """An administrator who helps the owner calls it, as a former mailbox may be the thief's."""
    FormerEmail.objects.filter(user_id=user.id).update(has_link=False)


def select_later(former: FormerEmail) -> QuerySet[FormerEmail]:
    is_later = Q(replaced_at__gt=former.replaced_at) | Q(
        replaced_at=former.replaced_at, id__gt=former.id
    )
    return FormerEmail.objects.filter(is_later, user_id=former.user_id)


def prune_former_emails() -> int:
    """Deletes a batch of expired rows. Returns their number."""
    expiry = timezone.now() - FORMER_EMAIL_RETENTION
    return prune(FormerEmail.objects.filter(replaced_at__lt=expiry), by="replaced_at")


def _keep(user: User, *, has_link: bool, is_for_factor: bool = False) -> None:
    if user.has_trusted_email:
        FormerEmail.objects.create(
            id=new_id(),
            user_id=user.id,
            email=user.email,
            has_link=has_link,
            is_for_factor=is_for_factor,
        )


def _may_reclaim(user: User) -> bool:
    """A newer factor needs a confirmation by an older one, so any old factor vouches for it."""
    since = timezone.now() - FORMER_EMAIL_RETENTION
    stays_linked = Identity.objects.filter(user_id=user.id).exclude(linked_at__gt=since).exists()
    has_old_factor = any(rows.exists() for rows in select_factors_before(user, since))
    return permissions.reclaim_account.allows(
        had_old_factor=user.two_factor and has_old_factor,
        may_use_password=permissions.bypass_provider.allows(
            **selectors.get_bypass_facts(user) | {"is_linked": stays_linked}
        ),
    )
