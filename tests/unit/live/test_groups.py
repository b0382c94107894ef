"""Live updates about a group's posts."""

from accounts.models import MemberGroup, User
from tests.support.features.groups import post_to, remove
from tests.support.features.live import Client, LiveProcess
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


def test_a_member_gets_posts_and_deletions_until_a_reset_ends_them(
    process: LiveProcess, juniors: MemberGroup, leader: Person, bob: User, drain: Drain
) -> None:
    Person(bob).follow(leader)
    drain()
    client = Client(process, bob, subscribe=["home"], brief=True)
    client.next()

    id = post_to(juniors, leader)
    drain()
    assert client.next()["data"]["group_id"] == str(juniors.id)
    leader.delete(id)
    drain()
    assert client.next()["event"] == "tweet_deleted"

    remove(juniors, bob)
    drain()
    assert client.next()["event"] == "reset"
    post_to(juniors, leader)
    public_id = leader.post()
    drain()
    assert client.next()["data"]["id"] == str(public_id)
