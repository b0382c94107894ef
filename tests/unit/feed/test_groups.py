"""A group's posts on Home and on its own page."""

from django.core.management import call_command
from pytest_django import Settings

from accounts.models import MemberGroup, User
from tests.support.channels import outage_of
from tests.support.features import redis_lists
from tests.support.features.groups import add, post_to, remove
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain


def test_home_follows_joining_and_leaving_amid_posts(
    juniors: MemberGroup, leader: Person, member: Person, carol: User, drain: Drain
) -> None:
    newcomer = Person(carol)
    for person in (member, newcomer):
        person.follow(leader)
        person.feed()
    first_id = post_to(juniors, leader)
    drain()
    assert (member.feed_ids(), redis_lists.raw(carol.id).count(first_id)) == ([first_id], 0)

    second_id = post_to(juniors, leader)
    add(juniors, newcomer)
    remove(juniors, member)
    third_id = leader.reply(first_id)
    drain()

    assert (member.feed_ids(), newcomer.feed_ids()) == ([], [third_id, second_id, first_id])
    leader.delete(second_id)
    drain()
    assert second_id not in redis_lists.raw(carol.id)
    call_command("audit", only=["timelines", "notifications"], wait=0)


def test_audit_removes_a_post_from_an_outsiders_timeline(
    juniors: MemberGroup, leader: Person, carol: User, drain: Drain
) -> None:
    Person(carol).follow(leader)
    id = post_to(juniors, leader)
    drain()
    redis_lists.put(carol.id, id, 0)

    call_command("audit", only=["timelines"], wait=0, repair=True)

    assert id not in redis_lists.raw(carol.id)


def test_a_cached_feed_without_group_posts_makes_no_call(
    juniors: MemberGroup, member: Person, drain: Drain, settings: Settings
) -> None:
    id = member.post()
    drain()
    member.feed()

    with outage_of("accounts", settings), outage_of("tweets", settings):
        assert member.feed_ids() == [id]


def test_a_groups_feed_pages_and_keeps_all_replies(
    juniors: MemberGroup, leader: Person, member: Person
) -> None:
    ids = [post_to(juniors, leader) for _ in range(3)]
    ids.append(member.reply(ids[0]))
    leader.post()
    path = f"/groups/{juniors.id}/feed"

    first = member.client.get(path, {"limit": 3}).json()
    second = member.client.get(path, {"cursor": first["next"]}).json()

    assert [int(tweet["id"]) for tweet in first["tweets"] + second["tweets"]] == ids[::-1]
    assert (int(first["newest_id"]), second["next"]) == (ids[-1], None)
    assert len(leader.client.get(path, {"view": "conversations"}).json()["tweets"]) == 4


def test_a_dot_marks_the_posts_of_others_until_they_are_read(
    juniors: MemberGroup, leader: Person, member: Person, carol: User
) -> None:
    def has_dot(person: Person) -> bool:
        return bool(person.client.get("/users/me/groups").json()["groups"][0]["has_unread"])

    post_to(juniors, leader)
    add(juniors, carol)
    assert [has_dot(person) for person in (leader, member, Person(carol))] == [False, True, False]

    id = post_to(juniors, member)
    assert has_dot(member)
    member.client.patch(f"/groups/{juniors.id}/membership", {"read_up_to": str(id)})
    assert not has_dot(member)
