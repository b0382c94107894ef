"""The parameters with which apps post and edit."""

from typing import Any

import pytest

from accounts.models import User
from tests.support.features.drafts import later, make_due
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient, app_of
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts

POLL = {"options": ["Skis", "Sledge"], "expires_in": 3600}


def upload(owner: User, **values: Any) -> str:
    return str(make_image(owner.id, **values).id)


def media_ids(status: dict[str, Any]) -> list[str]:
    return [attachment["id"] for attachment in status["media_attachments"]]


@pytest.mark.core
def test_an_edit_adds_reorders_and_removes_media(alice: User, alices: AppClient) -> None:
    lake, hill = upload(alice), upload(alice)
    path = f"statuses/{alices.post('statuses', status='Look', media_ids=[lake])['id']}"

    assert media_ids(alices.put(path, status="Look", media_ids=[hill, lake])) == [hill, lake]
    alices.put(path, status="Look", media_attributes=[{"id": hill, "focus": "0,1"}])
    alices.put(path, status="Look")

    assert list(map(media_ids, alices.get(f"{path}/history"))) == [[lake], [hill, lake], []]


@pytest.mark.parametrize(("delete_media", "status"), [(True, 422), (False, 200)])
def test_delete_media_keeps_an_upload_from_being_posted_again(
    delete_media: bool, status: int, alice: User, alices: AppClient, drain: Drain
) -> None:
    ids = [upload(alice)]
    posted = alices.post("statuses", media_ids=ids)

    alices.delete(f"statuses/{posted['id']}", delete_media=delete_media)
    drain()

    assert alices.ask("POST", "statuses", media_ids=ids).status_code == status


@pytest.mark.parametrize("more", [{}, {"visibility": "direct"}, {"scheduled_at": later(days=1)}])
def test_allowed_mentions_refuses_other_accounts(
    more: dict[str, str], alices: AppClient, bob: User, carol: User
) -> None:
    def find_unexpected(*allowed: User) -> list[str]:
        ids = [str(user.id) for user in allowed]
        response = alices.ask(
            "POST", "statuses", status="@bob @carol", allowed_mentions=ids, **more
        )
        unexpected = response.json().get("unexpected_accounts", [])
        assert response.status_code == (422 if unexpected else 200)
        return [account["acct"] for account in unexpected]

    assert (find_unexpected(), find_unexpected(bob)) == (["bob", "carol"], ["carol"])
    assert not Tweet.objects.exists()
    assert not Draft.objects.exists()
    assert find_unexpected(bob, carol) == []


def test_an_empty_list_in_a_form_allows_no_mention(alices: AppClient, bob: User) -> None:
    def post(text: str) -> int:
        form = {"status": text, "allowed_mentions[]": ""}
        return alices.client.post("/api/v1/statuses", form).status_code

    assert (post("Hello @bob.example"), post("Hello @nobody")) == (422, 200)


def test_a_text_that_moderators_marked_has_a_warning(
    alice: User, alices: AppClient, drain: Drain
) -> None:
    path = f"statuses/{alices.post('statuses', status='Rude')['id']}"
    CaseAdminClient(make_moderator("mod"), alice.id).act("sensitive", Tweet.objects.get().id)
    drain()

    warning = alices.get(f"{path}/source")["spoiler_text"]
    edited = alices.put(path, status="Ruder", spoiler_text=warning, sensitive=False)

    shown = [edited, *alices.get(f"{path}/history")]
    assert [status["spoiler_text"] for status in shown] == ["Sensitive"] * 3
    assert Tweet.objects.get().content_warning == ""
    assert alices.refusal("PUT", path, status="Ruder", spoiler_text="")[0] == 403


def test_an_author_unfolds_a_text_by_clearing_its_warning(alice: User, alices: AppClient) -> None:
    id = Person(alice).post(sensitive=True)

    edited = alices.put(f"statuses/{id}", status="hello", spoiler_text="", sensitive=True)

    assert (edited["spoiler_text"], edited["sensitive"]) == ("", False)


def test_the_flag_of_an_app_counts_only_for_media(alice: User, alices: AppClient) -> None:
    ids = [upload(alice)]
    plain = alices.post("statuses", status="Plain", sensitive=True)["id"]
    warned = Person(alice).post("Warned", content_warning="Snow", media_ids=ids)
    alices.post("statuses", status="Veiled", sensitive=True, media_ids=[upload(alice)])

    alices.put(f"statuses/{plain}", status="Plain", sensitive=True)
    alices.put(f"statuses/{warned}", spoiler_text="Ice", sensitive=True, media_ids=ids)

    assert [tweet.content for tweet in Tweet.objects.filter(sensitive=True)] == ["Veiled"]


def test_the_scope_of_uploads_changes_no_status_and_no_profile(
    alice: User, alices: AppClient
) -> None:
    unused, posted, avatar = upload(alice), upload(alice), upload(alice, purpose="avatar")
    alices.post("statuses", media_ids=[posted])
    Person(alice).client.patch("/users/me", {"avatar_id": avatar})

    def describe(scope: str) -> list[int]:
        app, ids = app_of(alice, scope), (unused, posted, avatar)
        return [app.ask("PUT", f"media/{id}", description="New").status_code for id in ids]

    assert describe("write:media") == [200, 403, 403]
    assert describe("write:media write:statuses") == [200, 200, 403]


@pytest.mark.parametrize(
    ("default", "is_locked", "chosen", "posted"),
    [
        ("public", True, None, "followers"),
        ("unlisted", True, None, "followers"),
        ("unlisted", False, None, "unlisted"),
        ("private", False, None, "followers"),
        ("private", True, "public", "public"),
    ],
)
def test_a_lock_narrows_the_default_of_a_scheduled_status(
    default: str, is_locked: bool, chosen: str | None, posted: str, alices: AppClient, drain: Drain
) -> None:
    alices.patch("accounts/update_credentials", source={"privacy": default})
    id = alices.post("statuses", status="Soon", visibility=chosen, scheduled_at=later(days=1))["id"]
    moved = alices.put(f"scheduled_statuses/{id}", scheduled_at=later(days=2))
    assert moved["params"]["visibility"] == (chosen or default)

    alices.patch("accounts/update_credentials", locked=is_locked)
    drain()
    make_due()
    post_due_drafts()

    assert Tweet.objects.get().visibility == posted


def test_an_edit_hides_the_totals_until_somebody_has_voted(
    alices: AppClient, bobs: AppClient
) -> None:
    fresh, voted = (alices.post("statuses", status="Which?", poll=POLL) for _ in range(2))
    bobs.post(f"polls/{voted['poll']['id']}/votes", choices=[1])
    hidden = POLL | {"hide_totals": True, "expires_in": 300}

    poll = alices.put(f"statuses/{fresh['id']}", poll=hidden)["poll"]
    _, problem = alices.refusal("PUT", f"statuses/{voted['id']}", poll=hidden)

    assert [option["votes_count"] for option in poll["options"]] == [None, None]
    assert poll["expires_at"] == fresh["poll"]["expires_at"]
    assert problem.startswith("poll[hide_totals]: cannot change after the first vote")


def test_a_post_and_an_edit_set_the_quote_policy(alices: AppClient) -> None:
    path = f"statuses/{alices.post('statuses', status='Hello')['id']}"

    for request in (("POST", "statuses"), ("PUT", path)):
        response = alices.ask(*request, status="Hi", quote_approval_policy="nobody")
        assert response.json()["quote_approval"]["automatic"] == []


def test_a_warning_alone_becomes_the_text(alices: AppClient) -> None:
    posted = alices.post("statuses", spoiler_text="Snow")
    edited = alices.put(f"statuses/{posted['id']}", status="", spoiler_text="Ice")

    shown = [(status["content"], status["spoiler_text"]) for status in (posted, edited)]
    assert shown == [("<p>Snow</p>", ""), ("<p>Ice</p>", "")]


def test_an_edit_without_a_text_keeps_it_under_the_new_warning(alices: AppClient) -> None:
    id = alices.post("statuses", status="Snow")["id"]

    edited = alices.put(f"statuses/{id}", spoiler_text="Weather")

    assert (edited["content"], edited["spoiler_text"]) == ("<p>Snow</p>", "Weather")


def test_a_quote_needs_no_text(alices: AppClient, guest: AppClient) -> None:
    id = alices.post("statuses", status="First")["id"]

    quote = alices.post("statuses", quoted_status_id=id)
    alices.post("statuses", quoted_status_id=id, scheduled_at=later(days=1))

    assert quote["quote"]["quoted_status"]["id"] == id
    page = guest.client.get(quote["url"], follow=True).text
    assert "unavailable" not in page
    assert "alice: “Quote”" in page


def test_a_region_and_a_time_without_a_zone_are_understood(alices: AppClient) -> None:
    time = later(days=1)[:19]

    scheduled = alices.post("statuses", status="Oi", language="pt_BR", scheduled_at=time)

    assert (scheduled["params"]["language"], scheduled["scheduled_at"]) == ("pt", f"{time}.000Z")


def test_patch_works_as_put_does(alice: User, alices: AppClient) -> None:
    id = alices.post("statuses", status="One")["id"]

    assert alices.patch(f"statuses/{id}", status="Two")["content"] == "<p>Two</p>"
    assert alices.patch(f"media/{upload(alice)}", description="Teal")["description"] == "Teal"
