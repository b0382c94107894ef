"""Writing in groups, and who reads it."""

import re

import pytest
from pytest_django import Settings

from accounts.models import MemberGroup, User
from moderation.models import Snapshot
from tests.support.channels import outage_of
from tests.support.features.drafts import DRAFTS, body_of, make_due, posted, save, schedule
from tests.support.features.groups import make_group, post_to, remove
from tests.support.features.jobs import export
from tests.support.features.moderation import report
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tweets.models import Tweet
from tweets.services.scheduling import post_due_drafts


@pytest.mark.core
def test_a_removal_applies_with_warm_caches_and_stopped_workers(
    juniors: MemberGroup, member: Person, drain: Drain
) -> None:
    id = post_to(juniors, member, "a secret")
    member.client.post(f"/tweet/{id}/bookmark")
    drain()
    paths = [f"/tweet/{id}", "/feed", "/users/me/bookmarks", f"/groups/{juniors.id}/feed"] * 2
    assert all("a secret" in member.client.get(path).text for path in paths)

    remove(juniors, member)

    assert not any("a secret" in member.client.get(path).text for path in paths)
    assert member.client.patch(f"/tweet/{id}", {"content": "new"}).status_code == 404
    member.delete(id)
    assert posted() == []


def test_a_post_is_not_shown_while_accounts_is_down(
    juniors: MemberGroup, member: Person, settings: Settings
) -> None:
    path = f"/tweet/{post_to(juniors, member)}"
    assert member.client.get(path).json()["tweet"]["group"]["name"] == "Juniors"

    with outage_of("accounts", settings):
        assert member.client.get(path).status_code == 503


def test_a_thread_lies_wholly_in_one_group(
    juniors: MemberGroup, leader: Person, member: Person
) -> None:
    other_id = str(make_group(member, name="Other").id)
    body = body_of("one", "two", group_id=str(juniors.id))
    first_id = leader.client.post("/threads", body).json()["tweets"][0]["id"]
    member.reply(first_id)
    assert list(Tweet.objects.values_list("visibility", "group_id")) == [("group", juniors.id)] * 3

    for parent_id, field, value in (
        (first_id, "visibility", "public"),
        (first_id, "recipient_ids", [str(leader.id)]),
        (first_id, "group_id", other_id),
        (leader.post(), "group_id", other_id),
    ):
        response = member.client.post(f"/tweet/{parent_id}/reply", {"content": "so", field: value})
        assert list(response.json()["error"]["fields"]) == [field]


def test_only_members_write_and_not_in_an_archived_group(leader: Person, carol: User) -> None:
    group = make_group(leader, is_closed=False)
    id, body = post_to(group, leader), {"content": "so"}

    def write(person: Person) -> list[int]:
        return [
            person.client.post("/tweet", body | {"group_id": str(group.id)}).status_code,
            person.client.post(f"/tweet/{id}/reply", body).status_code,
            person.client.patch(f"/tweet/{id}", body).status_code,
        ]

    assert write(Person(carol)) == [403] * 3
    leader.client.patch(f"/groups/{group.id}", {"is_archived": True})
    assert write(leader) == [403] * 3
    leader.client.patch(f"/groups/{group.id}", {"is_archived": False})
    assert write(leader) == [200] * 3


def test_a_picture_has_no_permanent_url_and_a_former_member_cannot_describe_it(
    juniors: MemberGroup, leader: Person, member: Person, drain: Drain
) -> None:
    def post_picture(**audience: str) -> tuple[str, str]:
        media_id = str(make_image(member.id).id)
        id = member.post(media_ids=[media_id], **audience)
        drain()
        return media_id, leader.client.get(f"/tweet/{id}").json()["tweet"]["media"][0]["url"]

    media_id, url = post_picture(group_id=str(juniors.id))
    signed_name = re.compile(r"/\d+-\d{5}-[\w-]{43}\.jpg")  # it has the day of its signing
    assert signed_name.search(url)
    assert not signed_name.search(post_picture()[1])

    remove(juniors, member)
    assert member.client.patch(f"/media/{media_id}", {"alt": "Come back"}).status_code == 403


def test_a_scheduled_post_of_a_former_member_becomes_a_draft(
    juniors: MemberGroup, member: Person
) -> None:
    schedule(member.client, "Training is at six", group_id=str(juniors.id))
    remove(juniors, member)

    make_due()
    post_due_drafts()

    [draft] = member.client.get(DRAFTS).json()["drafts"]
    assert (posted(), draft["group_id"]) == ([], str(juniors.id))
    assert "member" in draft["failure"]


def test_a_draft_stays_in_its_group_without_its_parent(
    juniors: MemberGroup, leader: Person, member: Person
) -> None:
    parent_id = post_to(juniors, leader)
    path = f"{DRAFTS}/{save(member.client, 'So it is', reply_to=str(parent_id))['id']}"
    leader.delete(parent_id)

    member.client.patch(path, {"reply_to": "", "visibility": "usual"})
    member.client.post(f"{path}/publish")

    assert Tweet.objects.get().group_id == juniors.id


def test_leaders_pin_five_posts(juniors: MemberGroup, leader: Person, member: Person) -> None:
    ids, path = [post_to(juniors, member) for _ in range(6)], f"/groups/{juniors.id}"
    assert member.client.post(f"{path}/pins/{ids[0]}").status_code == 403
    assert member.client.post(f"/tweet/{ids[0]}/pin").status_code == 422

    statuses = [leader.client.post(f"{path}/pins/{id}").status_code for id in ids]
    leader.client.delete(f"{path}/pins/{ids[0]}")

    assert statuses == [200] * 5 + [422]
    pinned = member.client.get(f"{path}/feed").json()["pinned"]
    assert [int(tweet["id"]) for tweet in pinned] == ids[4:0:-1]


def test_a_report_copies_only_the_reported_post(
    juniors: MemberGroup, leader: Person, member: Person
) -> None:
    reply_id = member.reply(post_to(juniors, leader, "a secret"), "an insult")

    assert report(leader, member, reply_id).status_code == 200

    copies = str(list(Snapshot.objects.values()))
    assert "an insult" in copies
    assert "a secret" not in copies


def test_an_export_has_ones_own_posts_and_memberships(
    juniors: MemberGroup, leader: Person, member: Person
) -> None:
    member.reply(post_to(juniors, leader, "a secret"), "my answer")

    archive = export(member.client)

    assert f'"group_id":"{juniors.id}"' in archive.read("tweets.jsonl").decode()
    assert "Juniors" in archive.read("groups.jsonl").decode()
    assert not any(b"a secret" in archive.read(name) for name in archive.namelist())
