"""Small things that apps rely on: boosts, quoted statuses, threads, guests and fixed paths."""

import pytest
from django.test import Client

from accounts.models import SitePage, User
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient
from tests.unit.mastodon_api.conftest import upload

MARKS = ("favourited", "reblogged", "bookmarked", "muted")


def test_a_quoted_status_has_the_readers_marks(
    alices: AppClient, bobs: AppClient, carols: AppClient, guest: AppClient, drain: Drain
) -> None:
    id = alices.post("statuses", status="Snow")["id"]
    for action in ("favourite", "reblog", "bookmark", "mute"):
        bobs.post(f"statuses/{id}/{action}")
    alices.post(f"statuses/{id}/pin")
    quote_id = carols.post("statuses", status="Look", quoted_status_id=id)["id"]
    drain()

    def read(app: AppClient) -> dict:
        return app.get(f"statuses/{quote_id}")["quote"]["quoted_status"]

    assert [read(bobs)[mark] for mark in MARKS] == [True] * 4
    assert [read(carols)[mark] for mark in MARKS] == [False] * 4
    assert read(alices)["pinned"] is True
    assert "favourited" not in read(guest)
    assert bobs.get("timelines/public")[0]["quote"]["quoted_status"] == read(bobs)


def test_a_boost_is_an_empty_status_with_its_own_uri(alices: AppClient, bobs: AppClient) -> None:
    status = alices.post("statuses", status="#snow for @bob")

    boost = bobs.post(f"statuses/{status['id']}/reblog")

    assert (boost["content"], boost["tags"], boost["mentions"]) == ("", [], [])
    assert boost["reblog"]["content"] == status["content"]
    assert boost["uri"] != boost["reblog"]["uri"] == status["uri"]
    assert status["url"].endswith(Client().get(boost["url"])["Location"])


def test_the_public_timeline_has_a_whole_thread_but_no_other_reply(
    alices: AppClient, bobs: AppClient, guest: AppClient
) -> None:
    first = alices.post("statuses", status="First")["id"]
    second = alices.post("statuses", status="Second", in_reply_to_id=first)["id"]
    alices.post("statuses", status="Aside", in_reply_to_id=first, visibility="unlisted")
    bobs.post("statuses", status="Reply", in_reply_to_id=first)

    assert [status["id"] for status in guest.get("timelines/public")] == [second, first]
    assert [tweet["content"] for tweet in Client().get("/public").json()["tweets"]] == ["First"]


def test_a_guest_finds_an_account_by_its_name_and_a_status_by_its_url(
    alice: User, alices: AppClient, guest: AppClient
) -> None:
    public = alices.post("statuses", status="alice")
    private = alices.post("statuses", status="alice", visibility="private")

    def find(text: str) -> list[str]:
        results = guest.get("/api/v2/search", q=text)
        return [item["id"] for items in results.values() for item in items]

    assert find("alice") == find("@alice@testserver") == [str(alice.id)]
    assert find(public["url"]) == [public["id"]]
    assert find(private["url"]) == find("ali") == []


@pytest.mark.parametrize(
    ("path", "page"),
    [
        ("/auth/edit", "/settings"),
        ("/auth/password/new", "/forgot"),
        ("/terms", "/about/rules"),
        ("/privacy-policy", "/about/privacy"),
    ],
)
def test_the_buttons_of_the_official_apps_open_a_page(path: str, page: str, db: None) -> None:
    response = Client().get(path, follow=True)

    assert (response.status_code, response.request["PATH_INFO"]) == (200, page)


def test_the_instance_has_its_privacy_policy_and_languages(guest: AppClient) -> None:
    SitePage.objects.create(name="privacy", text="We keep <little>.")

    assert guest.get("instance/privacy_policy")["content"] == "<p>We keep &lt;little&gt;.</p>"
    assert {"code": "de", "name": "German"} in guest.get("instance/languages")


def test_a_profile_can_leave_out_direct_messages(alice: User, bob: User, alices: AppClient) -> None:
    public = alices.post("statuses", status="Snow")["id"]
    direct = alices.post("statuses", status="@bob psst", visibility="direct")["id"]

    def read(**params: bool) -> list[str]:
        return [status["id"] for status in alices.get(f"accounts/{alice.id}/statuses", **params)]

    assert (read(), read(exclude_direct=True)) == ([direct, public], [public])
    for id in (public, direct):
        alices.post(f"statuses/{id}/pin")
    assert read(pinned=True, exclude_direct=True) == [public]


def test_my_public_hashtags_are_suggested_until_they_are_featured(alices: AppClient) -> None:
    for text in ("#Snow #ice", "#snow #hail", "#rain"):
        alices.post("statuses", status=text)
    alices.post("statuses", status="#secret", visibility="private")
    alices.post("featured_tags", name="Rain")

    suggested = alices.get("featured_tags/suggestions")

    assert [tag["name"] for tag in suggested] == ["Snow", "hail", "ice"]


def test_an_edit_that_adds_and_describes_an_upload_makes_one_version(
    alices: AppClient, drain: Drain
) -> None:
    id, media_id = alices.post("statuses", status="Snow")["id"], upload(alices)["id"]
    described = [{"id": media_id, "description": "Teal"}]

    alices.put(f"statuses/{id}", status="Snow", media_ids=[media_id], media_attributes=described)
    drain()

    _, edited = alices.get(f"statuses/{id}/history")
    assert [media["description"] for media in edited["media_attachments"]] == ["Teal"]


def test_a_refused_edit_does_not_describe_the_upload_of_another_status(
    alices: AppClient, drain: Drain
) -> None:
    id, media_id = alices.post("statuses", status="Snow")["id"], upload(alices)["id"]
    other = alices.post("statuses", status="Ice", media_ids=[media_id])
    changes = {
        "media_ids": [media_id],
        "media_attributes": [{"id": media_id, "description": "Teal"}],
    }

    assert alices.refusal("PUT", f"statuses/{id}", status="Snow", **changes)[0] == 422
    drain()

    after = alices.get(f"statuses/{other['id']}")
    assert (after["media_attachments"], after["edited_at"]) == (other["media_attachments"], None)


@pytest.mark.parametrize("text", ["Snow", ""])
def test_an_edit_with_only_a_warning_keeps_the_media(alices: AppClient, text: str) -> None:
    posted = alices.post("statuses", status=text, media_ids=[upload(alices)["id"]])

    edited = alices.put(f"statuses/{posted['id']}", spoiler_text="Weather")

    assert (edited["content"], edited["spoiler_text"]) == (posted["content"], "Weather")
    assert edited["media_attachments"] == posted["media_attachments"]
