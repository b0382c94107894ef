"""One field sets a role, and the site keeps its last administrator."""

from functools import partial
from itertools import product
from typing import Any

import pytest
from django.contrib.auth.models import Group, Permission
from django.test import Client
from django.utils import timezone
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts import services
from accounts.models import Identity, User
from accounts.selectors.roles import MEMBER, MODERATOR, select_administrators
from accounts.services.mailing import warn_other_administrators
from accounts.services.roles import set_role
from common.errors import Conflict
from moderation.admin.log_details import describe
from moderation.models import Action, Case, LogEntry
from moderation.services.enforcing import enforce
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import enrol
from tests.support.features.mailbox import deliver
from tests.support.fixture_types import SignIn
from tests.support.races import kinds, run_concurrently
from upkeep.doctor.administrators import check_administrators

USERS = "/admin/accounts/user/"
GROUP_SETS = [(), ("Moderators",), ("Editors",), ("Editors", "Moderators")]
# The other combinations of `is_staff`, `is_superuser` and groups are custom.
LABELS = {
    (False, False, ()): "Member",
    (True, False, ("Moderators",)): "Moderator",
    (True, False, ("Editors",)): "Editors",
    **{(True, True, groups): "Administrator" for groups in GROUP_SETS},
}


@pytest.fixture(autouse=True)
def _groups(db: None) -> None:
    for name in ("Editors", "Moderators"):
        Group.objects.get_or_create(name=name)


def read_stored(user: User) -> tuple[bool, bool, tuple[str, ...], bool]:
    user = User.objects.get(id=user.id)
    groups = tuple(sorted(group.name for group in user.groups.all()))
    return user.is_staff, user.is_superuser, groups, user.user_permissions.exists()


def choose_role(browser: Client, user: User, role: str) -> Any:
    return browser.post(f"{USERS}{user.id}/change/", {"role": role})


@pytest.mark.parametrize(
    "stored",
    [
        *product([False, True], [False, True], GROUP_SETS, [False]),
        (False, False, (), True),
        (True, False, ("Moderators",), True),
    ],
    ids=str,
)
def test_every_stored_combination_survives_a_save_of_the_profile(
    browser: Client, alice: User, stored: tuple[bool, bool, tuple[str, ...], bool]
) -> None:
    is_staff, is_superuser, groups, has_permission = stored
    User.objects.filter(id=alice.id).update(is_staff=is_staff, is_superuser=is_superuser)
    alice.groups.set(Group.objects.filter(name__in=groups))
    alice.user_permissions.set(Permission.objects.all()[:1] if has_permission else [])
    path = f"{USERS}{alice.id}/change/"
    [option] = LexborHTMLParser(browser.get(path).text).css("#id_role [selected]")
    role = option.attributes["value"]

    response = browser.post(path, {"role": role, "initial-role": role, "bio": "Rows."})

    assert response.status_code == 302
    assert read_stored(alice) == stored
    assert option.text() == ("Custom" if has_permission else LABELS.get(stored[:3], "Custom"))
    assert alice in browser.get(USERS, {"role": role}).context["cl"].result_list


@pytest.mark.parametrize(
    ("role", "stored"),
    [
        ("member", (False, False, (), False)),
        ("group:Moderators", (True, False, ("Moderators",), False)),
        ("group:Editors", (True, False, ("Editors",), False)),
        ("administrator", (True, True, (), False)),
    ],
)
def test_a_role_replaces_a_custom_combination(
    browser: Client, alice: User, role: str, stored: tuple[Any, ...]
) -> None:
    User.objects.filter(id=alice.id).update(is_superuser=True)
    alice.groups.set(Group.objects.all())
    alice.user_permissions.set(Permission.objects.all()[:1])

    choose_role(browser, alice, role)

    assert read_stored(alice) == stored


def test_the_history_names_the_new_role(browser: Client, alice: User) -> None:
    choose_role(browser, alice, MODERATOR)
    assert "Changed the role to Moderator." in browser.get(f"{USERS}{alice.id}/history/").text


def test_a_promotion_waits_for_a_second_factor(alice: User, settings: Settings) -> None:
    settings.ADMIN_TWO_FACTOR = True
    with pytest.raises(Conflict, match="ask them to turn on two-step log-in first"):
        set_role(user_id=alice.id, role=MODERATOR)

    enrol(alice)
    set_role(user_id=alice.id, role=MODERATOR)

    assert User.objects.get(id=alice.id).is_staff


def test_a_linked_account_needs_no_factor_and_keeps_the_role(
    alice: User, settings: Settings
) -> None:
    settings.ADMIN_TWO_FACTOR, settings.OIDC_ISSUER = True, "https://id.example"
    Identity.objects.create(
        user_id=alice.id, issuer=settings.OIDC_ISSUER, gave_staff=True, gave_group=True
    )

    set_role(user_id=alice.id, role=MODERATOR)
    services.unlink_identity(user_id=alice.id)

    assert read_stored(alice) == (True, False, ("Moderators",), False)


def test_a_member_who_has_left_gets_no_role(browser: Client, alice: User) -> None:
    User.objects.filter(id=alice.id).update(left_at=timezone.now())
    assert "readmit them first" in choose_role(browser, alice, MODERATOR).text
    assert not User.objects.get(id=alice.id).is_staff


@pytest.mark.parametrize("obstacle", ["suspended_at", "left_at"])
def test_the_last_active_administrator_stays(
    browser: Client, founder: User, alice: User, sign_in: SignIn, obstacle: str
) -> None:
    UserFactory.create(is_staff=True, is_superuser=True, **{obstacle: timezone.now()})
    suspension = {"action": "suspend", "_selected_action": founder.id}

    assert (
        "Make somebody else an administrator first." in choose_role(browser, founder, MEMBER).text
    )
    assert "make somebody else an admin" in browser.post(USERS, suspension, follow=True).text
    assert sign_in(founder).delete("/users/me", {"password": PASSWORD}).status_code == 409
    assert list(select_administrators()) == [founder]


def test_a_decision_to_suspend_the_last_administrator_is_undone(founder: User, alice: User) -> None:
    case = Case.objects.create(id=founder.id, username="founder")

    enforce(case.actions.create(id=1, kind="suspend", due_at=timezone.now()))

    assert list(select_administrators()) == [founder]
    action = Action.objects.get()
    assert (action.is_lifted, action.due_at) == (True, None)
    assert "an administrator first" in describe(LogEntry.objects.get(step="undo"))


def test_the_only_member_can_delete_the_account(founder: User, sign_in: SignIn) -> None:
    assert sign_in(founder).delete("/users/me", {"password": PASSWORD}).status_code == 204


@pytest.mark.real
@pytest.mark.django_db(transaction=True)
@pytest.mark.usefixtures("kept_connections")
@pytest.mark.parametrize(
    "remove", [partial(set_role, role=MEMBER), services.suspend, services.delete_user]
)
def test_two_administrators_remove_each_other_and_one_remains(alice: User, remove: Any) -> None:
    administrators = UserFactory.create_batch(2, is_staff=True, is_superuser=True)

    outcomes = run_concurrently([partial(remove, user_id=user.id) for user in administrators])

    assert kinds(outcomes).count("Conflict") == 1
    assert select_administrators().count() == 1


def test_doctor_warns_while_members_have_no_administrator(founder: User, alice: User) -> None:
    assert list(check_administrators()) == []

    User.objects.filter(id=founder.id).update(is_staff=False)

    [finding] = check_administrators()
    assert finding.is_warning
    assert "createsuperuser" in finding.remedy


@pytest.mark.parametrize("is_linked", [False, True])
def test_a_successor_who_cannot_open_the_admin_does_not_count(
    founder: User, alice: User, settings: Settings, is_linked: bool
) -> None:
    settings.ADMIN_TWO_FACTOR = True
    User.objects.filter(id=alice.id).update(is_staff=True, is_superuser=True)
    if is_linked:
        Identity.objects.create(user_id=alice.id, logged_in_at=timezone.now(), is_expired=True)

    with pytest.raises(Conflict):
        set_role(user_id=founder.id, role=MEMBER)
    assert len(list(check_administrators())) == 1


@pytest.mark.parametrize("path", ["/users/me/factors", "/users/me/factors/authenticator"])
def test_the_last_administrator_keeps_the_factor(
    founder: User, alice: User, settings: Settings, path: str
) -> None:
    client = enrol(founder).client
    settings.ADMIN_TWO_FACTOR = True

    assert client.delete(path).status_code == 409
    assert client.get("/users/me/factors").json()["authenticator"]


@pytest.mark.in_process  # reads the mails of this process
def test_the_mail_about_an_administrator_links_to_the_admins_path(
    alice: User, settings: Settings
) -> None:
    settings.ADMIN_PATH = "office/"
    other = UserFactory.create(is_staff=True, is_superuser=True, email_state="confirmed")

    warn_other_administrators(alice, is_administrator=True)

    assert f"{settings.SITE_URL}/office/" in deliver()[other.email]
