"""Taking an account back also undoes a new username, and a factor that a thief has added."""

from collections.abc import Callable
from datetime import timedelta

import pytest
from django.db.models import F
from rest_framework.test import APIClient

from accounts.models import FormerUsername, User
from accounts.selectors.own_data import OWN_DATA
from accounts.services.auth.password_links import make_password_link
from accounts.services.renaming import rename_by_staff
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.factors import client_of, enrol
from tests.support.features.mailbox import deliver, link_in
from tests.unit.accounts.auth.test_reclaiming import (
    NEW_PASSWORD,
    OWN,
    THIEFS,
    age,
    can_log_in,
    change_address,
    reclaim,
    sign_in,
    steal,
)

pytestmark = pytest.mark.in_process  # reads the mails of this process


@pytest.fixture
def dora(db: None) -> User:
    return UserFactory.create(username="dora", email=OWN, email_state="confirmed")


def rename(client: APIClient, username: str, password: str = PASSWORD) -> APIClient:
    response = client.post("/users/me/username", {"username": username, "password": password})
    assert response.status_code == 200
    return client_of(response.json())


def add_factor(user: User) -> tuple[APIClient, str]:
    """Returns the thief's session, and the link in the owner's mailbox."""
    client = enrol(user).client
    return client, link_in(deliver()[OWN], "reclaim")


@pytest.mark.parametrize("thiefs_name", ["stolen", "DORA"])
def test_the_owner_can_choose_a_name_at_once(dora: User, thiefs_name: str) -> None:
    reclaim(steal(rename(sign_in(), thiefs_name)))

    session = APIClient().post("/users/login", {"email": OWN, "password": NEW_PASSWORD}).json()
    rename(client_of(session), "dorothea", NEW_PASSWORD)


def test_the_name_comes_back_even_if_the_thief_has_used_a_link_first(
    dora: User, api: APIClient, drain: Callable[[], None]
) -> None:
    thief, first_mails = change_address(rename(sign_in(), "stolen"), THIEFS)
    _, second_mails = change_address(thief, "thief2@example.com")
    reclaim(link_in(second_mails[THIEFS], "reclaim"), PASSWORD)

    reclaim(link_in(first_mails[OWN], "reclaim"))

    drain()
    assert api.get(f"/users/{dora.id}").json()["user"]["username"] == "dora"


def test_a_name_from_before_the_theft_stays(dora: User) -> None:
    client = rename(sign_in(), "dorothea")
    for model, column in ((User, "renamed_at"), (FormerUsername, "replaced_at")):
        model.objects.update(**{column: F(column) - timedelta(days=15)})

    reclaim(steal(client))

    assert can_log_in("dorothea", NEW_PASSWORD)
    assert User.objects.get().renamed_at


def test_a_name_that_moderators_took_away_does_not_come_back(dora: User) -> None:
    link = steal()
    rename_by_staff(user_id=dora.id, username="polite", moderator="mona")

    reclaim(link)

    assert User.objects.get().username == "polite"
    assert User.objects.get().renamed_at


@pytest.mark.parametrize(("days", "works"), [(13, True), (15, False)])
def test_the_mail_about_a_first_factor_takes_the_account_back(
    dora: User, days: int, works: bool
) -> None:
    _, link = add_factor(dora)
    age(days)

    reclaim(link)

    assert can_log_in(OWN, NEW_PASSWORD) is works
    assert reclaim(link).status_code == 422


def test_the_link_survives_a_change_of_address_and_its_return(dora: User) -> None:
    thief, link = add_factor(dora)
    thief, _ = change_address(thief, THIEFS)
    change_address(thief, OWN)

    reclaim(link)

    assert can_log_in(OWN, NEW_PASSWORD)


def test_a_thief_who_returns_the_address_with_a_factor_keeps_no_link(dora: User) -> None:
    link = steal()
    thief = enrol(User.objects.get()).client
    thiefs_link = link_in(deliver()[THIEFS], "reclaim")
    change_address(thief, OWN)

    assert reclaim(thiefs_link).status_code == 422
    reclaim(link)
    assert can_log_in(OWN, NEW_PASSWORD)


def test_one_link_of_a_mailbox_voids_the_other(dora: User) -> None:
    thief, link = add_factor(dora)

    reclaim(steal(thief))

    assert reclaim(link).status_code == 422


def test_a_password_link_for_a_stolen_account_voids_it(dora: User) -> None:
    _, link = add_factor(dora)

    maker = UserFactory.create(is_staff=True, is_superuser=True)
    make_password_link(user_id=dora.id, maker=maker, is_stolen=True)

    assert reclaim(link).status_code == 422


def test_the_present_address_is_not_called_a_former_one(dora: User) -> None:
    add_factor(dora)

    [profile] = OWN_DATA["profile"].serialize([User.objects.get()])
    assert profile["former_emails"] == []
