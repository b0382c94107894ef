"""A former mailbox takes an account back from a thief."""

from collections.abc import Callable
from datetime import timedelta
from typing import Any

import pytest
from django.db.models import F
from django.test import Client
from django.utils import timezone
from django_otp.plugins.otp_totp.models import TOTPDevice
from rest_framework.test import APIClient

from accounts import services
from accounts.models import FormerEmail, Identity, Move, User
from accounts.oidc.claims import Claims
from accounts.selectors.own_data import OWN_DATA
from accounts.services import emails
from accounts.services.auth.password_links import make_password_link
from accounts.services.former_emails import prune_former_emails
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import client_of, enrol
from tests.support.features.mailbox import deliver, link_in
from tests.support.features.sessions import log_in
from tweets.models import AutoDeletion
from tweets.services.auto_deletion import set_rule

pytestmark = pytest.mark.in_process  # reads the mails of this process

OWN, THIEFS, THIEFS_SECOND = "dora@example.com", "thief@example.com", "thief2@example.com"
NEW_PASSWORD = "only dora knows"


@pytest.fixture
def dora(db: None) -> User:
    return UserFactory.create(username="dora", email=OWN, email_state="confirmed")


def sign_in() -> APIClient:
    return client_of(log_in(APIClient(), "dora").json())


def change_address(client: APIClient, email: str) -> tuple[APIClient, dict[str, str]]:
    """Returns the next session, and the mails that the confirmation causes."""
    assert client.post("/users/me/email", {"email": email, "password": PASSWORD}).status_code == 200
    session = client.post("/users/me/email/confirm", {"link": link_in(deliver()[email])}).json()
    return client_of(session), deliver()


def steal(client: APIClient | None = None) -> str:
    """Returns the link in the owner's mailbox."""
    return link_in(change_address(client or sign_in(), THIEFS)[1][OWN], "reclaim")


def reclaim(link: str, password: str = NEW_PASSWORD) -> Any:
    return Client().post("/reclaim", {"link": link, "new_password": password})


def can_log_in(email: str, password: str) -> bool:
    response = APIClient().post("/users/login", {"email": email, "password": password})
    return response.status_code == 200


def age(days: int) -> None:
    FormerEmail.objects.update(replaced_at=F("replaced_at") - timedelta(days=days))
    TOTPDevice.objects.update(created_at=F("created_at") - timedelta(days=days))


def test_the_first_mailbox_undoes_everything(dora: User, drain: Callable[[], None]) -> None:
    thief, first_mails = change_address(enrol(dora).client, THIEFS)
    thief, second_mails = change_address(thief, THIEFS_SECOND)
    thief.post("/users/me/password", {"password": PASSWORD, "new_password": "the thief's own"})
    set_rule(user_id=dora.id, after_days=7)
    services.link_identity(User.objects.get(id=dora.id), Claims("https://id.example", "thief"))
    Move.objects.create(user_id=dora.id, target_id=1, moved_at=timezone.now(), is_pending=True)
    deliver()

    assert reclaim(link_in(first_mails[OWN], "reclaim")).url == "/login"

    drain()
    assert can_log_in(OWN, NEW_PASSWORD)
    assert not any(model.objects.exists() for model in (Identity, TOTPDevice, AutoDeletion))
    assert not Move.objects.get().is_pending
    assert "link=" not in deliver()[THIEFS_SECOND]
    assert reclaim(link_in(second_mails[THIEFS], "reclaim")).status_code == 422
    assert reclaim(link_in(first_mails[OWN], "reclaim")).status_code == 422


def test_the_thiefs_own_link_does_not_void_the_owners(dora: User) -> None:
    thief, first_mails = change_address(sign_in(), THIEFS)
    _, second_mails = change_address(thief, THIEFS_SECOND)
    reclaim(link_in(second_mails[THIEFS], "reclaim"), "the thief's own")

    reclaim(link_in(first_mails[OWN], "reclaim"))

    assert can_log_in(OWN, NEW_PASSWORD)


def test_a_thief_who_gives_the_address_back_keeps_no_link(dora: User) -> None:
    thief, _ = change_address(sign_in(), THIEFS)

    _, mails = change_address(thief, OWN)

    assert "link=" not in mails[THIEFS]


def test_opening_the_link_or_a_weak_password_changes_nothing(dora: User) -> None:
    link = steal()

    assert "Take my account back" in Client().get("/reclaim", {"link": link}).text
    assert reclaim(link, "short").status_code == 422
    assert can_log_in(THIEFS, PASSWORD)


def test_the_page_names_the_account_and_has_no_form_once_the_link_is_used(dora: User) -> None:
    link = steal()
    assert "<b>@dora</b>" in Client().get("/reclaim", {"link": link}).text

    reclaim(link)

    page = Client().get("/reclaim", {"link": link}).text
    assert "has expired or was used" in page
    assert "new_password" not in page


def test_the_forgotten_password_form_promises_no_lifetime(dora: User) -> None:
    steal()

    page = Client().post("/forgot", {"email": OWN}, follow=True).text

    assert "takes the account back" in page
    assert "an hour" not in page


def test_the_forgotten_password_form_sends_the_link_again(dora: User, api: APIClient) -> None:
    steal()

    api.post("/users/forgot", {"email": OWN.upper()})
    services.mail_links()

    assert reclaim(link_in(deliver()[OWN], "reclaim")).url == "/login"


@pytest.mark.parametrize(("days", "works"), [(13, True), (15, False)])
def test_the_link_works_for_14_days(dora: User, days: int, works: bool) -> None:
    link = steal()
    age(days)

    assert prune_former_emails() == (0 if works else 1)
    reclaim(link)
    assert can_log_in(OWN, NEW_PASSWORD) is works


@pytest.mark.parametrize(("days", "has_link"), [(13, True), (15, False)])
def test_a_change_with_an_old_factor_gets_no_link(dora: User, days: int, has_link: bool) -> None:
    client = enrol(dora).client
    age(days)

    _, mails = change_address(client, THIEFS)

    assert ("link=" in mails[OWN]) is has_link


@pytest.mark.parametrize(("state", "works"), [("unconfirmed", True), ("confirmed", False)])
def test_the_address_is_taken_back_unless_another_account_has_confirmed_it(
    dora: User, state: str, works: bool
) -> None:
    link = steal()
    UserFactory.create(email=OWN, email_state=state)

    reclaim(link)

    assert can_log_in("dora", NEW_PASSWORD) is works


def test_an_account_that_has_left_stays_as_it_is(dora: User) -> None:
    link = steal()
    User.objects.filter(id=dora.id).update(left_at=timezone.now())

    assert "ask an administrator" in reclaim(link).text
    assert User.objects.get(id=dora.id).email == THIEFS


def test_an_administrators_change_voids_the_links_and_makes_none(dora: User) -> None:
    link = steal()

    emails.correct_email(
        user_id=dora.id, email="new@example.com", maker=UserFactory.create(is_superuser=True)
    )

    assert "link=" not in deliver()[THIEFS]
    assert reclaim(link).status_code == 422


def test_a_password_link_for_a_stolen_account_voids_the_links(dora: User) -> None:
    link = steal()

    maker = UserFactory.create(is_staff=True, is_superuser=True)
    make_password_link(user_id=dora.id, maker=maker, is_stolen=True)

    assert reclaim(link).status_code == 422


def test_an_address_that_was_replaced_before_gets_its_full_14_days(dora: User) -> None:
    change_address(change_address(sign_in(), "other@example.com")[0], OWN)
    age(13)
    link = steal()
    age(2)

    assert reclaim(link).url == "/login"


def test_the_admin_and_the_export_know_the_former_address(dora: User) -> None:
    superuser = Client()
    superuser.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    steal()

    assert f"/user/{dora.id}/change/" in superuser.get("/admin/accounts/user/", {"q": OWN}).text
    assert f"{OWN}, until" in superuser.get(f"/admin/accounts/user/{dora.id}/change/").text
    [profile] = OWN_DATA["profile"].serialize([User.objects.get(id=dora.id)])
    assert [former["email"] for former in profile["former_emails"]] == [OWN]


def test_deleting_the_account_deletes_its_former_addresses(
    dora: User, drain: Callable[[], None]
) -> None:
    steal()

    services.delete_user(user_id=dora.id)
    drain()

    assert not FormerEmail.objects.exists()
