"""A forgotten password of an account whose address may be a stranger's."""

import pytest
from django.core import mail

from accounts import services
from accounts.models import Follow, User
from tests.support.factories import UserFactory
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.timelines import Person
from tests.unit.accounts.auth.test_password_reset import choose, forget, read_link

USES = {
    "a tweet": lambda dora, bob: dora.post(),
    "a draft": lambda dora, bob: dora.client.post(
        "/users/me/drafts", {"parts": [{"content": "a"}]}
    ),
    "a note": lambda dora, bob: dora.client.post("/users/bob/note", {"note": "private"}),
    "a muted word": lambda dora, bob: dora.mute_word("illness"),
    "a sent message": lambda dora, bob: dora.post("@bob hi", visibility="mentioned"),
    "a received message": lambda dora, bob: bob.post("@dora hi", visibility="mentioned"),
    "a mention for followers": lambda dora, bob: bob.post("@dora hi", visibility="followers"),
    "a locked account's approval": lambda dora, bob: Follow.objects.create(
        id=1, follower_id=dora.id, following=UserFactory.create(locked=True)
    ),
}


@pytest.fixture
def dora(db):
    user = UserFactory.create(username="dora", email="dora@example.com", email_state="unconfirmed")
    return Person(user)


def ask(api):
    mail.outbox.clear()
    forget(api, "dora@example.com")
    services.mail_links()
    return mail.outbox[0].body


@pytest.mark.in_process  # reads the mails of this process
def test_an_unused_account_gets_a_link_that_also_confirms_the_address(api, dora, bob):
    dora.follow(Person(bob))

    assert "/release?link=" in ask(api)
    assert choose(api, read_link()).status_code == 200
    assert User.objects.get(id=dora.id).email_state == "confirmed"


@pytest.mark.in_process  # reads the mails of this process
def test_on_a_members_only_site_even_an_unused_account_gets_no_link(api, dora, settings):
    ask(api)
    earlier = read_link()
    settings.MEMBERS_ONLY = True

    text = ask(api)

    assert "/forgot?link=" not in text
    assert "/release?link=" in text
    assert choose(api, earlier).status_code == 422


@pytest.mark.parametrize("use", USES)
@pytest.mark.in_process  # reads the mails of this process
def test_a_used_account_is_sent_to_a_moderator_and_its_earlier_link_ends(
    api, dora, bob, drain, use
):
    ask(api)
    earlier = read_link()
    USES[use](dora, Person(bob))
    drain()

    text = ask(api)

    assert "/forgot?link=" not in text
    assert "ask a moderator" in text
    assert choose(api, earlier).status_code == 422


@pytest.mark.in_process  # reads the mails of this process
def test_a_moderator_can_vouch_for_the_address(api, dora):
    dora.post()

    CaseAdminClient(make_moderator("mona"), 0).select("accounts/user", "trust_email", dora.id)

    ask(api)
    assert choose(api, read_link()).status_code == 200
