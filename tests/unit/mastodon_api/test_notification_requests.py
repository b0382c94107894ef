"""The notification policy and its requests, as apps use them."""

from typing import Any

import pytest

from accounts.models import User
from tests.support.factories import UserFactory
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient
from tests.unit.mastodon_api.test_paging import check_both_ways
from tweets import services as tweets

POLICY, GROUPS = "/api/v2/notifications/policy", "/api/v2/notifications"
REQUESTS = "notifications/requests"
RULES = ("not_following", "not_followers", "new_accounts", "private_mentions", "limited_accounts")


@pytest.fixture
def waiting(
    carol: User, alices: AppClient, bobs: AppClient, carols: AppClient, drain: Drain
) -> dict[str, Any]:
    """Bob's like and mention wait. Carol's like comes between them, and does not."""
    alices.patch(POLICY, for_not_following="filter")
    alices.post(f"accounts/{carol.id}/follow")
    id = alices.post("statuses", status="Hello")["id"]
    for app in (bobs, carols):
        app.post(f"statuses/{id}/favourite")
        drain()
    bobs.post("statuses", status="@alice hi")
    drain()
    [request] = alices.get(REQUESTS)
    return request


def senders(app: AppClient, **params: object) -> list[tuple[str, bool]]:
    items = app.get("notifications", **params)
    return [(item["account"]["acct"], item.get("filtered", False)) for item in items]


@pytest.mark.parametrize("rule", RULES)
def test_the_policy_is_off_until_a_rule_is_changed(alices: AppClient, rule: str) -> None:
    off = alices.get(POLICY)
    assert {off[f"for_{name}"] for name in RULES} == {"accept"}

    assert alices.put(POLICY, **{f"for_{rule}": "drop"}) == off | {f"for_{rule}": "drop"}


@pytest.mark.parametrize("rule", RULES[:4])
def test_version_1_has_flags(alices: AppClient, rule: str) -> None:
    off = alices.get("notifications/policy")

    changed = alices.patch("notifications/policy", **{f"filter_{rule}": True})

    assert changed == off | {f"filter_{rule}": True} != off
    assert alices.get(POLICY)[f"for_{rule}"] == "filter"
    assert alices.put("notifications/policy", **{f"filter_{rule}": False}) == off


@pytest.mark.parametrize(("name", "value"), [("for_bots", "filter"), ("for_new_accounts", "hide")])
def test_a_rule_that_would_not_work_is_refused(alices: AppClient, name: str, value: str) -> None:
    status, error = alices.refusal("PATCH", POLICY, **{name: value})

    assert (status, error.partition(":")[0]) == (422, name)


def test_a_request_has_its_account_and_last_status(
    waiting: dict[str, Any], alices: AppClient
) -> None:
    assert (waiting["account"]["acct"], waiting["notifications_count"]) == ("bob", "2")
    assert waiting["last_status"]["mentions"][0]["acct"] == "alice"
    assert alices.get(f"{REQUESTS}/{waiting['id']}") == waiting
    summary = {"pending_requests_count": 1, "pending_notifications_count": 2}
    assert alices.get(POLICY)["summary"] == summary
    assert alices.get("notifications/unread_count") == {"count": 1}


def test_filtered_notifications_are_listed_on_demand(
    waiting: dict[str, Any], bob: User, alices: AppClient
) -> None:
    assert senders(alices) == [("carol", False)]
    everybody = [("bob", True), ("carol", False), ("bob", True)]
    assert senders(alices, include_filtered=True) == everybody
    assert senders(alices, include_filtered=True, account_id=bob.id) == [("bob", True)] * 2
    groups = alices.get(GROUPS, include_filtered=True)["notification_groups"]
    assert len({group["group_key"] for group in groups}) == 3
    for group in groups:
        assert alices.get(f"{GROUPS}/{group['group_key']}")["notification_groups"] == [group]

    alices.post(f"notifications/{groups[0]['page_max_id']}/dismiss")

    [request] = alices.get(REQUESTS)
    assert (request["notifications_count"], request["last_status"]) == ("1", None)


@pytest.mark.parametrize(("action", "left"), [("accept", 3), ("dismiss", 1)])
@pytest.mark.parametrize("is_bulk", [False, True])
def test_an_answer_ends_a_request(
    waiting: dict[str, Any], alices: AppClient, action: str, left: int, is_bulk: bool
) -> None:
    single = f"{REQUESTS}/{waiting['id']}/{action}"

    if is_bulk:
        alices.post(f"{REQUESTS}/{action}", id=[waiting["id"], "0", "7"])
    else:
        alices.post(single)

    assert (alices.get(REQUESTS), len(senders(alices))) == ([], left)
    assert senders(alices, include_filtered=True) == senders(alices)
    assert alices.refusal("POST", single)[0] == 404


def test_clearing_dismisses_the_requests(waiting: dict[str, Any], alices: AppClient) -> None:
    alices.post("notifications/clear")

    assert alices.get(REQUESTS) == []


def test_the_requests_are_whole(alices: AppClient, drain: Drain) -> None:
    alices.patch(POLICY, for_new_accounts="filter")
    strangers = UserFactory.create_batch(7)
    for stranger in strangers:
        tweets.post_tweet(user_id=stranger.id, content="@alice hi")
    drain()

    names = [stranger.username for stranger in reversed(strangers)]
    check_both_ways(alices, REQUESTS, names, lambda item: item["account"]["acct"])


def test_an_accounts_notifications_include_the_filtered_ones(
    waiting: dict[str, Any], bob: User, alices: AppClient
) -> None:
    groups = alices.get(GROUPS, account_id=bob.id)["notification_groups"]

    assert senders(alices, account_id=bob.id) == [("bob", True), ("bob", True)]
    assert [group["type"] for group in groups] == ["mention", "favourite"]


@pytest.mark.parametrize("path", ["notifications/unread_count", f"{GROUPS}/unread_count"])
def test_the_counts_include_filtered_notifications_as_the_lists_do(
    waiting: dict[str, Any], bob: User, alices: AppClient, path: str
) -> None:
    assert alices.get(path) == {"count": 1}
    assert alices.get(path, account_id=bob.id) == {"count": 2}
    assert alices.get(path, include_filtered="true") == {"count": 3}
