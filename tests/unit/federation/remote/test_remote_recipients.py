"""Remote people cause notifications, but get neither notifications nor timelines."""

import pytest
from django.core.management import call_command

from accounts.models import User
from feed.storage import reads
from grpc_services.clients import remote_people
from notifications.models import Inbox, Notification, State
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.support.features.timelines import Person


def list_kinds(user):
    shown = Notification.objects.filter(user_id=user.id, state=State.SHOWN)
    return sorted(shown.values_list("kind", flat=True))


def test_only_the_member_is_notified_in_an_exchange(alice, drain):
    member, remote = Person(alice), make_remote_user()
    post = make_remote_tweet(remote, to=[alice, make_remote_user("emil@far.example")])
    member.follow(remote)
    member.like(post.id)
    member.repost(post.id)
    reply_id = member.reply(post.id)
    make_remote_tweet(remote, parent_id=reply_id)
    remote_people.set_reaction("like", user_id=remote.id, tweet_id=reply_id)
    member.edit(reply_id, "on second thought")
    drain()

    assert list_kinds(alice) == ["like", "mention", "reply"]
    assert not Notification.objects.exclude(user_id=alice.id).exists()
    assert not Inbox.objects.exclude(user_id=alice.id).exists()
    call_command("audit", "--only", "notifications", wait=0)


@pytest.mark.parametrize(("locked", "kinds"), [(True, ["follow_accepted"]), (False, [])])
def test_an_acceptance_is_shown_only_if_the_account_was_locked_then(alice, drain, locked, kinds):
    remote = make_remote_user(locked=locked)
    Person(alice).follow(remote)
    remote_people.set_relation("follower", user_id=remote.id, target_id=alice.id)
    drain()

    User.objects.filter(id=remote.id).update(locked=not locked)

    assert list_kinds(alice) == kinds
    call_command("audit", "--only", "notifications", wait=0)


def test_a_remote_person_gets_no_timeline(alice, post, drain):
    remote = make_remote_user()
    remote_people.set_relation("follow", user_id=remote.id, target_id=alice.id)
    post()
    make_remote_tweet(remote)
    drain()

    assert reads.peek(remote.id) is None
