"""The forms keep the attributes of a tweet or a draft, including those that they do not show."""

from collections.abc import Callable
from typing import Any

import pytest
from rest_framework.test import APIClient

from accounts.models import User
from tests.support.features.drafts import DRAFTS, body_of, save
from tests.support.features.uploads import make_image
from tests.support.fixture_types import SignIn
from tests.support.samples.attributes import SAMPLES, attributes_in
from tests.support.visitors.html_forms import submit
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet

Open = Callable[..., Any]


@pytest.fixture
def api(sign_in: SignIn, alice: User) -> APIClient:
    return sign_in(alice)


@pytest.fixture
def open_draft(api: APIClient, visit: Visit, alice: User) -> Open:
    def open_draft(**fields: Any) -> Any:
        """Saves a draft by the API, and returns its page."""
        draft = save(api, {"content": "first", **fields})
        return visit(alice).get(f"/drafts/{draft['id']}")

    return open_draft


def stored() -> dict[str, Any]:
    return dict(Tweet.objects.values(*SAMPLES).get())


def test_a_draft_keeps_them_when_it_is_posted(open_draft: Open) -> None:
    submit(open_draft(**SAMPLES), content="second")

    assert stored() == SAMPLES


def test_a_draft_keeps_them_when_its_form_is_refused_first(open_draft: Open) -> None:
    refused = submit(open_draft(**SAMPLES), poll_1="alone")
    submit(refused, poll_2="together")

    assert refused.status_code == 422
    assert stored() == SAMPLES


def test_a_draft_keeps_them_when_it_was_changed_elsewhere(open_draft: Open, api: APIClient) -> None:
    page = open_draft(**SAMPLES)
    api.patch(f"{DRAFTS}/{Draft.objects.get().id}", body_of("from the phone"))

    submit(page, content="from the desk")

    assert [*map(attributes_in, Draft.objects.get().parts)] == [SAMPLES, {}]


def test_a_draft_keeps_them_when_it_was_deleted_elsewhere(open_draft: Open, api: APIClient) -> None:
    page = open_draft(**SAMPLES)
    api.delete(f"{DRAFTS}/{Draft.objects.get().id}")

    submit(page, content="second")

    assert [*map(attributes_in, Draft.objects.get().parts)] == [SAMPLES]


@pytest.mark.parametrize(("chosen", "expected"), [({}, "haw"), ({"language": "de"}, "de")])
def test_a_language_that_the_menu_lacks_stays_until_another_is_chosen(
    open_draft: Open, chosen: dict[str, str], expected: str
) -> None:
    submit(open_draft(language="haw"), **chosen)

    assert stored()["language"] == expected


def test_the_shown_ones_can_be_cleared(open_draft: Open, alice: User) -> None:
    page = open_draft(**SAMPLES, media_ids=[str(make_image(alice.id).id)])

    submit(page, content_warning="", language="", sensitive=None)

    assert stored() == SAMPLES | {"content_warning": "", "language": "", "sensitive": False}


def test_the_checkbox_decides_once_an_image_is_attached(open_draft: Open, alice: User) -> None:
    image_id = str(make_image(alice.id).id)

    submit(open_draft(sensitive=True), media_id=image_id, media_alt="", sensitive=None)

    assert stored()["sensitive"] is False


def test_removing_the_last_image_removes_its_mark(open_draft: Open, alice: User) -> None:
    image_id = str(make_image(alice.id).id)

    submit(open_draft(sensitive=True, media_ids=[image_id]), media_removed=image_id)

    assert stored()["sensitive"] is False


@pytest.mark.parametrize("unshown", ["{", "[]", '{"sensitive": "yes"}', '{"language": []}'])
def test_a_damaged_hidden_field_is_refused(open_draft: Open, unshown: str) -> None:
    assert submit(open_draft(), unshown=unshown).status_code == 422
    assert not Tweet.objects.exists()


def test_the_hidden_field_sets_nothing_but_attributes(visit: Visit, alice: User) -> None:
    form = {"content": "first", "unshown": '{"content": "other", "visibility": "followers"}'}

    visit(alice).post("/compose", form)

    assert Tweet.objects.values_list("content", "visibility").get() == ("first", "public")


def test_the_edit_form_keeps_them(api: APIClient, visit: Visit, alice: User) -> None:
    tweet = api.post("/tweet", {"content": "first", **SAMPLES}).json()["tweet"]

    submit(visit(alice).get(f"/@alice/{tweet['id']}/edit"), content="second")

    assert (Tweet.objects.get().content, stored()) == ("second", SAMPLES)
