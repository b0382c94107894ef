"""Checks that two-step log-in is on exactly for the accounts that have its factors.

It repairs nothing. Turning the switch off would let a password alone open the account, and turning
it on could lock the owner out. An authenticator app without the switch is right: it guards only
the admin.
"""

from collections.abc import Iterator, Sequence
from itertools import batched

from django.db.models import Exists, OuterRef
from django_otp.plugins.otp_totp.models import TOTPDevice

from accounts.models import Passkey, RecoveryCode, User
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages
from upkeep.program import PROGRAM

PAGE_SIZE = 1000


def find() -> Iterator[CheckedPage]:
    for page in pages(User.objects.only("id"), PAGE_SIZE):
        yield CheckedPage(len(page), list(_compare([user.id for user in page])))


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    batches = batched({finding.id for finding in findings}, PAGE_SIZE)
    return [finding for ids in batches for finding in _compare(ids)]


def _compare(user_ids: Sequence[int]) -> Iterator[Finding]:
    """Reads the switch and the factors in one statement, so a concurrent change is no finding."""
    has_app = Exists(TOTPDevice.objects.filter(user_id=OuterRef("id"), confirmed=True))
    has_passkey = Exists(Passkey.objects.filter(user_id=OuterRef("id")))
    has_codes = Exists(RecoveryCode.objects.filter(user_id=OuterRef("id")))
    users = User.objects.filter(id__in=user_ids).only("username")
    for user in users.filter(~has_app, ~has_passkey, two_factor=True):
        yield _finding(user, "has two-step log-in on, but no app or passkey:")
    for user in users.filter(has_passkey | has_codes, two_factor=False):
        yield _finding(user, "has two-step log-in off, but passkeys or recovery codes:")


def _finding(user: User, problem: str) -> Finding:
    command = f"{PROGRAM} reset_second_factor {user.username}"
    remedy = f"--repair leaves this; if the owner agrees, run {command}"
    return Finding(f"user {user.id}", problem, user.id, detail=remedy)


CHECK = Check(
    name="factors",
    unit="accounts",
    find=find,
    recheck=recheck,
    repair=lambda _: None,
    waits_for=lambda _: [],
)
