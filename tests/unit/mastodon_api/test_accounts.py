"""Profiles, relationships, search, hashtags, and the description of the server."""

from io import BytesIO
from typing import Any

import pytest
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart
from django.utils.timezone import now
from PIL import Image

from accounts import services
from accounts.models import AppCode, FeaturedTag, FilterGroup, Grant, Preferences, SitePage, User
from deploy.local.conditions import wait_until
from mastodon_api.entities.instance import LIMITS
from moderation.models import Report
from tests.support.factories import FollowFactory
from tests.support.features.people import unique_word
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient, check
from tests.unit.mastodon_api.conftest import image_file

UPDATE = "accounts/update_credentials"


@pytest.mark.core
def test_a_form_with_a_picture_changes_the_profile(alice: User, alices: AppClient) -> None:
    services.update_profile(user_id=alice.id, website="https://example.com")
    form = {
        "avatar": image_file(),
        "locked": "true",
        "fields_attributes[0][name]": "a",
        "fields_attributes[0][value]": "b",
    }
    form |= {"fields_attributes[1][name]": "", "fields_attributes[1][value]": ""}

    response = alices.client.patch(
        f"/api/v1/{UPDATE}", encode_multipart(BOUNDARY, form), MULTIPART_CONTENT
    )

    account = check(response).json()
    assert ("/media/files/" in account["avatar"], len(account["fields"])) == (True, 1)
    assert account["source"]["privacy"] == "private"
    assert alice.email.encode() not in response.content
    assert User.objects.get(id=alice.id).website == "https://example.com"
    assert len(alices.patch(UPDATE, fields_attributes="undefined")["fields"]) == 1
    assert alices.delete("profile/avatar")["avatar"].endswith(".png")


@pytest.mark.parametrize("field", ["avatar", "header"])
def test_a_default_picture_is_a_png_for_any_origin(
    field: str, alices: AppClient, guest: AppClient
) -> None:
    response = guest.client.get(alices.get("accounts/verify_credentials")[field])

    assert len(Image.open(BytesIO(response.content), formats=["PNG"]).getcolors(10_000)) > 2
    assert response["Cross-Origin-Resource-Policy"] == "cross-origin"


@pytest.mark.core
def test_relationships_have_mutes_and_notes_but_no_blockers(
    alice: User, bob: User, carol: User, alices: AppClient
) -> None:
    alices.post(f"accounts/{bob.id}/mute", duration=0, notifications=False)
    alices.post(f"accounts/{bob.id}/note", comment="met in Oslo")
    followed = alices.post(f"accounts/{bob.id}/follow", notify=True, reblogs=False)
    services.block(user_id=carol.id, target_id=alice.id)

    assert alices.get("accounts/relationships", id=[carol.id, bob.id, 1]) == [followed]
    names = (
        "muting",
        "muting_notifications",
        "muting_expires_at",
        "note",
        "notifying",
        "showing_reblogs",
    )
    assert [followed[name] for name in names] == [True, False, None, "met in Oslo", True, False]


@pytest.mark.parametrize(
    ("handle", "status"),
    [("@ALICE", 200), ("alice@testserver", 200), ("alice@other.example", 404), ("me", 404)],
)
def test_a_handle_has_our_host_or_none(
    handle: str, status: int, alice: User, guest: AppClient
) -> None:
    assert guest.ask("GET", "accounts/lookup", acct=handle).status_code == status


def test_an_undiscoverable_user_is_not_suggested(
    alice: User, bob: User, carol: User, alices: AppClient, carols: AppClient
) -> None:
    FollowFactory.create(follower=alice, following=bob)
    FollowFactory.create(follower=bob, following=carol)
    assert [account["acct"] for account in alices.get("suggestions")] == ["carol"]

    assert carols.patch(UPDATE, discoverable=False)["discoverable"] is False

    assert alices.get("/api/v2/suggestions") == []


def test_search_finds_by_words_and_by_our_urls(
    alice: User, alices: AppClient, bobs: AppClient, drain: Drain
) -> None:
    word = unique_word()
    status = alices.post("statuses", status=f"Fresh {word}")
    bobs.post("statuses", status=f"Old {word}")
    drain()

    def find(q: str, kind: str, **params: Any) -> list[str]:
        return [item["id"] for item in bobs.get("/api/v2/search", q=q, **params)[kind]]

    wait_until(lambda: len(find(word, "statuses")) == 2)
    assert len(find(word, "statuses", offset=1)) == 1
    assert (
        find(word, "statuses", account_id=alice.id)
        == find(status["url"], "statuses")
        == [status["id"]]
    )
    assert find(status["account"]["url"], "accounts") == find("@ali", "accounts") == [str(alice.id)]
    assert find(f"{status['account']['url']}/media?from=share", "accounts") == [str(alice.id)]
    assert find(status["url"].replace("testserver", "other.example"), "statuses") == []
    assert (
        find("@alice@other.example", "accounts") == find("ali", "accounts", following="true") == []
    )


def test_requests_of_suspended_users_are_not_counted(
    alice: User, bob: User, alices: AppClient, bobs: AppClient, carols: AppClient
) -> None:
    alices.patch(UPDATE, locked=True)
    bobs.post(f"accounts/{alice.id}/follow")
    carols.post(f"accounts/{alice.id}/follow")
    before = alices.get("accounts/verify_credentials")["source"]["follow_requests_count"]

    services.suspend(user_id=bob.id)

    after = alices.get("accounts/verify_credentials")["source"]["follow_requests_count"]
    assert (before, after) == (2, 1)


def test_a_featured_hashtag_counts_public_statuses(
    alice: User, alices: AppClient, guest: AppClient
) -> None:
    public = alices.post("statuses", status="#Maps")
    alices.post("statuses", status="#maps", visibility="private")

    featured = alices.post("featured_tags", name="#Maps")

    assert guest.get(f"accounts/{alice.id}/featured_tags") == [featured]
    assert (featured["statuses_count"], featured["last_status_at"]) == (
        "1",
        public["created_at"][:10],
    )
    assert alices.post("tags/maps/unfeature")["featuring"] is False


def test_featured_hashtags_are_hidden_with_their_owner(
    alice: User, bob: User, alices: AppClient, bobs: AppClient, guest: AppClient
) -> None:
    alices.post("featured_tags", name="maps")
    path = f"accounts/{alice.id}/featured_tags"

    alices.post(f"accounts/{bob.id}/block")
    assert [app.ask("GET", path).status_code for app in (bobs, guest)] == [404, 200]
    services.suspend(user_id=alice.id)
    assert guest.ask("GET", path).status_code == 404


def test_a_report_reaches_the_moderators(bob: User, alices: AppClient, bobs: AppClient) -> None:
    id = bobs.post("statuses", status="Buy now")["id"]

    report = alices.post(
        "reports", account_id=bob.id, status_ids=[id], category="legal", rule_ids=[2]
    )

    assert report["target_account"]["acct"] == "bob"
    assert (Report.objects.get().reason, Report.objects.get().text) == (
        "illegal",
        "Numbers of the rules: 2",
    )


def test_a_deleted_account_leaves_no_row_of_its_apps(
    alice: User, alices: AppClient, drain: Drain
) -> None:
    alices.patch(UPDATE, discoverable=False)
    alices.post("featured_tags", name="maps")
    alices.post("/api/v2/filters", title="Sport", context=["home"])
    AppCode.objects.create(
        digest="unspent", app=Grant.objects.get().app, user=alice, epoch=0, expires_at=now()
    )

    services.delete_user(user_id=alice.id)
    drain()

    assert not any(
        model.objects.exists() for model in (AppCode, Grant, Preferences, FeaturedTag, FilterGroup)
    )


@pytest.mark.core
def test_the_server_describes_itself(alice: User, guest: AppClient, settings: Any) -> None:
    settings.SITE_URL, settings.REGISTRATION = "https://example.com:8443", "approval"
    SitePage.objects.create(name="rules", text="Be kind.\n\nNo spam.")

    old, new = guest.get("instance"), guest.get("/api/v2/instance")

    assert (old["uri"], old["stats"]["user_count"], old["registrations"]) == (
        "example.com:8443",
        1,
        False,
    )
    assert new["configuration"]["urls"]["streaming"] == "wss://example.com:8443"
    assert [rule["text"] for rule in new["rules"]] == ["Be kind.", "No spam."]
    nodeinfo = guest.get(guest.get("/.well-known/nodeinfo")["links"][0]["href"])
    assert (nodeinfo["protocols"], nodeinfo["metadata"]["upstream"]["name"]) == ([], "mastodon")


@pytest.mark.parametrize(
    ("path", "limit", "make"),
    [
        (UPDATE, "max_display_name_length", lambda n: {"display_name": "x" * n}),
        (UPDATE, "max_note_length", lambda n: {"note": "x" * n}),
        (
            UPDATE,
            "max_profile_fields",
            lambda n: {"fields_attributes": [{"name": "a", "value": "b"}] * n},
        ),
        (
            UPDATE,
            "profile_field_name_limit",
            lambda n: {"fields_attributes": [{"name": "a" * n, "value": "b"}]},
        ),
        (
            UPDATE,
            "profile_field_value_limit",
            lambda n: {"fields_attributes": [{"name": "a", "value": "b" * n}]},
        ),
        ("statuses", "max_characters", lambda n: {"status": "x" * n}),
    ],
)
def test_an_advertised_limit_is_the_real_one(
    path: str, limit: str, make: Any, alices: AppClient
) -> None:
    most, method = (
        (LIMITS["accounts"] | LIMITS["statuses"])[limit],
        "PATCH" if path == UPDATE else "POST",
    )

    assert [alices.ask(method, path, **make(n)).status_code for n in (most, most + 1)] == [200, 422]
