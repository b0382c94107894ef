"""A group's bell, and *Notify the group*."""

from collections.abc import Callable

import pytest
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from accounts.models import MemberGroup, QueuedMail, User
from accounts.services.broadcasts import send_broadcasts
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.broadcasts import club  # noqa: F401 fixture
from tests.support.features.groups import add, make_group, post_to, remove
from tests.support.features.mailbox import deliver
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain

Notified = Callable[[User], list[str]]


def count_unread(person: Person) -> int:
    return int(person.client.get("/users/me/notifications/unread").json()["unread"])


def test_the_bell_rings_for_members_and_first_posts(
    juniors: MemberGroup, leader: Person, member: Person, bob: User, carol: User, notified: Notified
) -> None:
    (follower := Person(carol)).follow(leader)
    follower.client.patch("/users/alice/follow", {"notifies": True})

    leader.reply(post_to(juniors, leader, "Hello @carol"))

    assert (notified(bob), notified(carol)) == (["post by alice"], [])
    member.client.patch(f"/groups/{juniors.id}/membership", {"notifies": False})
    post_to(juniors, leader)
    assert notified(bob) == ["post by alice"]


@pytest.mark.parametrize("is_closed", [True, False])
def test_the_unread_count_drops_what_one_can_no_longer_read(
    leader: Person, member: Person, drain: Drain, is_closed: bool
) -> None:
    group = make_group(leader, member, is_closed=is_closed)
    id = post_to(group, member)
    leader.like(id)
    leader.reply(id)
    drain()
    assert count_unread(member) == 2

    remove(group, member)
    drain()
    assert count_unread(member) == (0 if is_closed else 2)

    leader.client.patch(f"/groups/{group.id}", {"is_closed": True})
    drain()
    assert count_unread(member) == 0
    call_command("audit", only=["notifications"], wait=0)


@pytest.mark.usefixtures("club")
def test_a_member_who_is_removed_while_mail_waits_gets_none(
    juniors: MemberGroup, leader: Person, alice: User, bob: User, carol: User, notified: Notified
) -> None:
    add(juniors, carol)
    outsider = UserFactory.create()
    Person(carol).client.patch(f"/groups/{juniors.id}/membership", {"notifies": False})
    path, browser = f"/t/{post_to(juniors, leader)}/notify", Client()
    browser.post("/login", {"email": alice.email, "password": PASSWORD})
    assert "2 members also get the post by e-mail" in browser.get(path).text

    browser.post(path)
    send_broadcasts()
    remove(juniors, bob)

    QueuedMail.objects.update(try_at=timezone.now())
    [(address, text)] = deliver().items()
    assert address == carol.email
    assert "Training is at six" in text
    assert [notified(user) for user in (carol, bob, outsider)] == [["post by alice"], [], []]
