"""The ids of notifications fit JavaScript's numbers, also for rows that were stored without one."""

import pytest
from django.utils import timezone

from accounts.models import User
from common.ids import first_id_at
from notifications.expected import Key
from notifications.models import Group, Inbox, Notification
from notifications.services import refresh
from tests.support.factories import FollowFactory, UserFactory
from tests.support.fixture_types import SignIn
from tests.support.visitors.third_party import AppClient
from tests.unit.mastodon_api.test_paging import check_both_ways, walk

GROUPS = "/api/v2/notifications"


def add_followers(user: User, number: int) -> list[User]:
    """Their notifications are written at once. Returns the newest first."""
    followers = UserFactory.create_batch(number)
    for follower in followers:
        FollowFactory.create(follower=follower, following=user)
    refresh(Key(user.id, "follow", 0, follower.id) for follower in followers)
    return followers[::-1]


def store_without_short_ids(user: User, followers: list[User], first_id: int) -> None:
    """Gives the notifications of these followers consecutive ids, and no short ids."""
    for id, follower in enumerate(reversed(followers), first_id):
        Notification.objects.filter(actor_id=follower.id).update(id=id, app_id=None)
    Group.objects.filter(user_id=user.id).update(newest_id=id)
    Inbox.objects.filter(user_id=user.id).update(newest_id=id)


@pytest.fixture
def names(alice: User) -> list[str]:
    """Only the middle rows have short ids. The clock of the oldest rows was ahead."""
    oldest = add_followers(alice, 4)
    store_without_short_ids(alice, oldest, first_id_at(timezone.now().replace(year=2080)))
    middle = add_followers(alice, 2)
    newest_id = Inbox.objects.get().newest_id
    newest = add_followers(alice, 2)
    store_without_short_ids(alice, newest, newest_id + 1)
    return [user.username for user in (*newest, *middle, *oldest)]


def list_ids(app: AppClient, **params: object) -> list[str]:
    return [item["id"] for item in app.get("notifications", **params)]


def test_the_ids_are_small_and_in_order(names: list[str], alices: AppClient) -> None:
    check_both_ways(alices, "notifications", names, lambda item: item["account"]["acct"])

    items = alices.get("notifications")
    ids = [int(item["id"]) for item in items]
    assert ids == sorted(set(ids), reverse=True)
    assert ids[0] < 2**53
    assert [alices.get(f"notifications/{id}") for id in ids] == items
    [group] = alices.get(GROUPS)["notification_groups"]
    assert (group["most_recent_notification_id"], group["page_min_id"]) == (ids[0], str(ids[0]))
    assert f"max_id={ids[2]}>" in alices.ask("GET", "notifications", limit=3)["Link"]
    actors = walk(alices, f"{GROUPS}/{group['group_key']}/accounts?limit=3", "next")
    assert [actor["acct"] for page in actors for actor in page] == names


def test_an_id_stays_when_an_earlier_notification_goes(names: list[str], alices: AppClient) -> None:
    *kept, oldest = list_ids(alices)

    Notification.objects.filter(app_id=oldest).delete()

    assert list_ids(alices) == list_ids(alices, since_id=oldest) == kept
    assert list_ids(alices, max_id=oldest) == []
    assert alices.refusal("GET", f"notifications/{oldest}")[0] == 404


@pytest.mark.parametrize("field", ["app_id", "id"])
@pytest.mark.parametrize("place", [1, 4, 5])
def test_bounds_markers_and_paths_take_both_ids(
    names: list[str], alice: User, alices: AppClient, sign_in: SignIn, field: str, place: int
) -> None:
    own = sign_in(alice).get("/users/me/notifications").json()["notifications"]
    ids, given = list_ids(alices), own[place][field]

    assert list_ids(alices, max_id=given) == ids[place + 1 :]
    assert list_ids(alices, since_id=given) == ids[:place]
    assert list_ids(alices, min_id=given, limit=1) == [ids[place - 1]]
    marker = alices.post("markers", notifications={"last_read_id": given})["notifications"]
    assert marker["last_read_id"] == ids[place]
    assert alices.get("notifications/unread_count") == {"count": place}
    [group] = alices.get(f"{GROUPS}/ungrouped-{given}")["notification_groups"]
    assert group["group_key"] == f"ungrouped-{ids[place]}"
    alices.post(f"notifications/{given}/dismiss")
    assert list_ids(alices) == ids[:place] + ids[place + 1 :]


def test_a_marker_outlasts_its_notification(alice: User, alices: AppClient) -> None:
    add_followers(alice, 1)
    [id] = list_ids(alices)
    Notification.objects.all().delete()

    markers = alices.post("markers", notifications={"last_read_id": id})

    assert markers["notifications"]["last_read_id"] == id


@pytest.mark.parametrize("bound", [2**53 - 1, 2**53])
def test_the_greatest_short_id_is_a_bound(alice: User, alices: AppClient, bound: int) -> None:
    add_followers(alice, 1)

    assert len(list_ids(alices, max_id=bound)) == (bound < 2**53)
