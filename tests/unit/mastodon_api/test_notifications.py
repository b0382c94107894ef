"""Notifications, single and in groups, and the markers."""

import pytest

from accounts.models import User
from tests.support.fixture_types import Drain, SignIn
from tests.support.visitors.third_party import AppClient

GROUPS = "/api/v2/notifications"


@pytest.fixture
def status_id(
    alice: User, alices: AppClient, bobs: AppClient, carols: AppClient, drain: Drain
) -> str:
    """Bob likes alice's status, carol answers it and likes it, and bob follows alice."""
    id = alices.post("statuses", status="Hello")["id"]
    for app, path, params in (
        (bobs, f"statuses/{id}/favourite", {}),
        (carols, "statuses", {"status": "@alice hi", "in_reply_to_id": id}),
        (carols, f"statuses/{id}/favourite", {}),
        (bobs, f"accounts/{alice.id}/follow", {}),
    ):
        app.post(path, **params)
        drain()
    return id


def types(app: AppClient, **params: object) -> list[str]:
    return [item["type"] for item in app.get("notifications", **params)]


@pytest.mark.core
def test_types_and_an_account_narrow_the_list(
    status_id: str, carol: User, alices: AppClient
) -> None:
    assert types(alices) == ["follow", "favourite", "mention", "favourite"]
    assert types(alices, exclude_types=["favourite", "admin.report"]) == ["follow", "mention"]
    assert types(alices, account_id=carol.id) == ["favourite", "mention"]
    assert types(alices, types=["status"]) == []
    assert alices.get("notifications/unread_count", account_id=carol.id) == {"count": 2}


def test_a_message_that_quotes_its_recipient_is_a_mention(
    bob: User, alices: AppClient, bobs: AppClient, drain: Drain
) -> None:
    quoted = alices.post("statuses", status="Tea?")["id"]
    for visibility in ("public", "direct"):
        bobs.post("statuses", status="@alice Yes", visibility=visibility, quoted_status_id=quoted)
        drain()

    assert types(alices) == ["mention", "quote"]
    for type in ("mention", "quote"):
        assert types(alices, types=[type]) == [type]
        assert types(alices, types=[type], account_id=bob.id) == [type]
        [group] = alices.get(GROUPS, types=[type])["notification_groups"]
        assert group["type"] == type
        assert alices.get("notifications/unread_count", types=[type]) == {"count": 1}


def test_a_group_has_its_accounts_and_can_be_dismissed(status_id: str, alices: AppClient) -> None:
    groups = alices.get(GROUPS)["notification_groups"]
    assert [(group["type"], group["notifications_count"]) for group in groups] == [
        ("follow", 1),
        ("favourite", 2),
        ("mention", 1),
    ]
    for group in groups:
        assert alices.get(f"{GROUPS}/{group['group_key']}")["notification_groups"] == [group]
    likes = f"{GROUPS}/favourite-{status_id}"
    assert [account["acct"] for account in alices.get(f"{likes}/accounts")] == ["carol", "bob"]

    alices.post(f"{likes}/dismiss")

    assert types(alices) == ["follow", "mention"]


@pytest.mark.core
def test_only_its_recipient_gets_one(status_id: str, alices: AppClient, bobs: AppClient) -> None:
    newest = alices.get("notifications")[0]

    assert alices.get(f"notifications/{newest['id']}") == newest
    assert bobs.refusal("GET", f"notifications/{newest['id']}")[0] == 404
    assert bobs.get(f"{GROUPS}/favourite-{status_id}/accounts") == []


def test_apps_and_pages_agree_on_what_is_read(
    status_id: str, alice: User, alices: AppClient, sign_in: SignIn
) -> None:
    assert alices.get(f"{GROUPS}/unread_count") == {"count": 3}
    read = {"notifications": alices.get("notifications")[1]["id"], "home": status_id}

    alices.post("markers", **{name: {"last_read_id": id} for name, id in read.items()})

    markers = alices.get("markers", timeline=["home", "notifications"])
    assert {name: marker["last_read_id"] for name, marker in markers.items()} == read
    assert alices.get("notifications/unread_count") == {"count": 1}
    assert alices.get("notifications/unread_count", types=["mention"]) == {"count": 0}
    assert sign_in(alice).get("/users/me/notifications/unread").json() == {"unread": 1}


def test_clearing_leaves_only_later_ones(
    status_id: str,
    alice: User,
    alices: AppClient,
    bobs: AppClient,
    drain: Drain,
    sign_in: SignIn,
) -> None:
    alices.post("notifications/clear")
    bobs.post(f"statuses/{status_id}/reblog")
    bobs.post(f"statuses/{status_id}/unfavourite")
    drain()

    assert types(alices) == ["reblog"]
    assert (
        len(sign_in(alice).get("/users/me/notifications?grouped=true").json()["notifications"]) == 1
    )
    assert sign_in(alice).get("/users/me/notifications/unread").json() == {"unread": 1}


@pytest.mark.core
def test_a_chat_is_read_marked_and_hidden(alices: AppClient, bobs: AppClient, drain: Drain) -> None:
    bobs.post("statuses", status="@alice psst", visibility="direct")
    drain()
    [chat] = alices.get("conversations")
    path = f"conversations/{chat['id']}"

    assert [
        chat["unread"],
        alices.post(f"{path}/read")["unread"],
        alices.post(f"{path}/unread")["unread"],
    ] == [True, False, True]
    alices.delete(path)
    assert alices.get("conversations") == []
