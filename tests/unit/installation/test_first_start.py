"""When a start writes the demo data, and when the site offers its log-ins."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from django.contrib.auth.hashers import make_password
from django.core.files.base import ContentFile
from django.core.files.storage import default_storage
from django.core.management import CommandError, call_command
from django.db import connection
from django.test import Client
from pytest_django import Settings

from accounts.models import Application, FormerUsername, User
from accounts.services import delete_user, suspend
from media import files
from media.models import Media
from messaging.models import OutboxEvent
from tests.support.factories import UserFactory
from twitter_project.management.commands.serve import format_greeting
from upkeep.seeding import journal

pytestmark = [pytest.mark.embedded, pytest.mark.django_db]

SIGN_IN = "Log in as alice: e-mail alice@example.com, password password"


def demo_user(name: str) -> User:
    user = UserFactory.create(username=name, email=f"{name}@example.com")
    User.objects.filter(id=user.id).update(password=make_password("password"))
    return user


def register() -> None:
    UserFactory.create(username="dora")


def apply() -> None:
    Application.objects.create(username="dora", email="dora@example.org")


def delete_the_only_account() -> None:
    delete_user(user_id=UserFactory.create(username="dora").id)
    OutboxEvent.objects.all().delete()  # as the relay does after two days


def delete_it_in_an_earlier_version() -> None:
    delete_user(user_id=UserFactory.create(username="dora").id)
    FormerUsername.objects.all().delete()


def delete_the_demos_alice() -> None:
    demo_user("bob")
    delete_user(user_id=demo_user("alice").id)


@pytest.mark.parametrize(
    "use",
    [
        register,
        apply,
        delete_the_only_account,
        delete_it_in_an_earlier_version,
        delete_the_demos_alice,
    ],
)
def test_a_start_adds_nobody_to_a_site_that_was_used(use: Callable[[], None]) -> None:
    use()
    before = set(User.objects.all())

    call_command("seed_demo", if_new=True, admin=True, verbosity=0)

    assert set(User.objects.all()) == before


def test_an_explicit_seeding_does_not_bring_back_a_deleted_alice() -> None:
    delete_the_demos_alice()

    call_command("seed_demo", verbosity=0)

    assert [user.username for user in User.objects.all()] == ["bob"]


def test_an_explicit_seeding_gives_out_no_former_username() -> None:
    delete_user(user_id=UserFactory.create(username="peter").id)

    with pytest.raises(CommandError, match=r"peter or peter@example\.com is taken"):
        call_command("seed_demo", verbosity=0)


@contextmanager
def interrupted_at(table: str) -> Iterator[None]:
    def interrupt(execute: Callable[..., Any], sql: str, *arguments: Any) -> Any:
        if sql.startswith(f'INSERT INTO "{table}"'):
            raise KeyboardInterrupt
        return execute(sql, *arguments)

    with connection.execute_wrapper(interrupt), pytest.raises(KeyboardInterrupt):
        yield


def test_the_next_start_finishes_an_interrupted_seeding_and_removes_what_it_left() -> None:
    foreign = default_storage.save(f"{files.FOLDER}/1/1-abc.jpg", ContentFile(b"not the demo's"))
    default_storage.save(f"{journal.FOLDER}/1.json", ContentFile(b'{"user_ids": [1'))
    with interrupted_at("tweets_tweet"):
        call_command("seed_demo", if_new=True, verbosity=0)
    assert not User.objects.exists()
    assert len(list(files.iter_keys(files.FOLDER))) > 1

    call_command("seed_demo", if_new=True, verbosity=0)

    assert User.objects.count() == 14
    named = {key for row in Media.objects.all() for key in row.storage_keys}
    assert set(files.iter_keys(files.FOLDER)) == named | {foreign}
    assert not list(files.iter_keys(journal.FOLDER))
    assert OutboxEvent.objects.filter(routing_key="user.deleted").count() == 14


def offers() -> tuple[bool, bool]:
    """Whether the greeting and the front page name alice's log-in."""
    page = Client().get("/", headers={"Accept": "text/html"})
    assert page.status_code == 200
    return SIGN_IN in format_greeting(
        "http://site", with_demo=True
    ), b"alice@example.com" in page.content


@pytest.mark.parametrize(
    "change",
    [
        lambda id: delete_user(user_id=id),
        lambda id: suspend(user_id=id),
        lambda id: User.objects.filter(id=id).update(password=make_password("her own")),
        lambda id: User.objects.filter(id=id).update(email="alice@example.org"),
    ],
    ids=["deleted", "suspended", "another password", "another e-mail address"],
)
def test_alices_login_is_offered_only_while_it_works(
    change: Callable[[int], object], settings: Settings
) -> None:
    settings.EMBEDDED_DATABASE = True
    alice = demo_user("alice")
    assert offers() == (True, True)

    change(alice.id)

    assert offers() == (False, False)


@pytest.mark.parametrize(
    ("others", "ending"),
    [([], "."), (["carol"], "; carol too."), (["bob", "carol"], "; bob and carol too.")],
)
def test_the_greeting_names_the_others_whose_logins_work(others: list[str], ending: str) -> None:
    for name in ("alice", *others):
        demo_user(name)

    assert SIGN_IN + ending in format_greeting("http://site", with_demo=True).splitlines()


def test_a_graph_is_not_written_under_the_promise_of_if_new(db: None, tmp_path: Path) -> None:
    (graph := tmp_path / "graph").write_text("1 2\n")

    with pytest.raises(CommandError, match="--if-new: can't be used with --graph"):
        call_command("seed_demo", graph=graph, if_new=True)
