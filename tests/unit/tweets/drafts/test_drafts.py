"""Drafts are saved, changed, posted and deleted."""

from datetime import timedelta

import pytest
from django.utils import timezone
from rest_framework.test import APIClient

from accounts.models import User
from media.models import Media, State
from media.services.pruning import prune_media
from tests.support.factories import PASSWORD
from tests.support.features.drafts import DRAFTS, SCHEDULED, body_of, later, posted, save, schedule
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.support.responses import assert_refused
from tweets.models import Draft, DraftMedia, Tweet
from tweets.services.drafts import saving as drafts
from upkeep.auditing import media as media_audit


def listed(client: APIClient, path: str) -> list[str]:
    """The first texts, read in pages of two."""
    texts, cursor = [], ""
    while cursor is not None:
        page = client.get(path, {"limit": "2", "cursor": cursor}).json()
        texts += [one["parts"][0]["content"] for one in page[path.rpartition("/")[2]]]
        cursor = page["next"]
    return texts


@pytest.mark.core
def test_a_draft_may_be_unfinished_until_it_is_posted(as_alice: APIClient, tweet: Tweet) -> None:
    draft = save(as_alice, "x" * 500, "", reply_to=str(tweet.id), visibility="unlisted")
    path = f"{DRAFTS}/{draft['id']}"
    assert as_alice.get(path).json() == {"draft": draft}
    assert_refused(as_alice.post(f"{path}/publish"), 422, "parts[0].content")
    assert_refused(as_alice.patch(path, {"scheduled_at": later(days=1)}), 422, "parts[0].content")

    as_alice.patch(path, body_of("short"))
    [reply] = as_alice.post(f"{path}/publish").json()["tweets"]

    assert (reply["parent_id"], reply["visibility"]) == (str(tweet.id), "unlisted")
    assert as_alice.get(path).status_code == 404


def test_the_lists_have_their_orders(as_alice: APIClient, as_bob: APIClient) -> None:
    first, _, _ = (save(as_alice, text) for text in "abc")
    noon = later(days=2)
    edited, _, cancelled, _ = (schedule(as_alice, text, scheduled_at=noon) for text in "defg")
    schedule(as_alice, "h")

    as_alice.patch(f"{DRAFTS}/{first['id']}", body_of("A"))
    as_alice.patch(f"{DRAFTS}/{edited['id']}", body_of("D"))
    as_alice.patch(f"{DRAFTS}/{cancelled['id']}", {"scheduled_at": ""})

    assert listed(as_alice, DRAFTS) == list("fAcb")
    assert listed(as_alice, SCHEDULED) == list("hDeg")
    assert listed(as_bob, DRAFTS) == listed(as_bob, SCHEDULED) == []


@pytest.mark.core
def test_repeated_keys_save_once_and_post_once(as_alice: APIClient) -> None:
    saving, posting = {"Idempotency-Key": "save"}, {"Idempotency-Key": "post"}
    body = body_of("a", scheduled_at=later(days=1))
    first, again = (as_alice.post(SCHEDULED, body, headers=saving).json() for _ in range(2))
    assert first == again

    path = f"{DRAFTS}/{first['draft']['id']}/publish"
    first, again = (as_alice.post(path, headers=posting).json() for _ in range(2))

    assert first == again
    assert as_alice.post(SCHEDULED, body, headers=saving).status_code == 404
    assert (posted(), Draft.objects.count()) == (["a"], 0)


def test_a_time_has_a_zone_and_is_in_the_next_two_years(as_alice: APIClient) -> None:
    for time in (later(seconds=-1), later(days=731), later(days=1)[:-1], "noon", ""):
        answer = as_alice.post(SCHEDULED, body_of("a", scheduled_at=time))
        assert_refused(answer, 422, "scheduled_at")


def test_a_person_has_limits(as_alice: APIClient, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(drafts, "MAX_DRAFTS", 2)
    monkeypatch.setattr(drafts, "MAX_SCHEDULED_PER_MINUTE", 3)
    time = schedule(as_alice, "a", "b")["scheduled_at"]
    crowded = as_alice.post(SCHEDULED, body_of("c", "d", scheduled_at=time))
    assert_refused(crowded, 422, "scheduled_at")
    save(as_alice, "e")
    assert_refused(as_alice.post(DRAFTS, body_of("f")), 422)


def test_an_upload_lasts_as_long_as_its_draft(as_alice: APIClient, alice: User) -> None:
    def state_after_two_days() -> str:
        Media.objects.update(claimed_at=None, unused_since=timezone.now() - timedelta(days=2))
        prune_media()
        return Media.objects.get().state

    id = str(make_image(alice.id).id)
    draft = save(as_alice, {"media_ids": [id]})
    assert draft["media"][0]["id"] == id
    assert state_after_two_days() == State.READY
    assert not any(checked.findings for checked in media_audit.find())

    as_alice.delete(f"{DRAFTS}/{draft['id']}")
    assert state_after_two_days() == State.REMOVED


def test_a_draft_with_a_lost_picture_can_be_saved(as_alice: APIClient, alice: User) -> None:
    part = {"media_ids": [str(make_image(alice.id).id)]}
    path = f"{DRAFTS}/{save(as_alice, part)['id']}"
    Media.objects.update(state=State.REMOVED)
    assert as_alice.patch(path, body_of(part, "more")).status_code == 200
    assert_refused(as_alice.post(f"{path}/publish"), 422, "parts[0].media_ids")


def test_an_upload_is_in_one_draft_of_its_owner(
    as_alice: APIClient, as_bob: APIClient, alice: User
) -> None:
    part = {"media_ids": [str(make_image(alice.id).id)]}
    assert_refused(as_bob.post(DRAFTS, body_of(part)), 422, "parts[0].media_ids")
    assert_refused(as_alice.post(DRAFTS, body_of(part, part)), 422, "parts[1].media_ids")
    save(as_alice, part)
    assert_refused(as_alice.post(DRAFTS, body_of(part)), 422, "parts[0].media_ids")


def test_drafts_are_deleted_with_the_account(
    as_alice: APIClient, alice: User, drain: Drain
) -> None:
    schedule(as_alice, {"media_ids": [str(make_image(alice.id).id)]})
    as_alice.delete("/users/me", {"password": PASSWORD})
    drain()
    assert (Draft.objects.count(), DraftMedia.objects.count()) == (0, 0)
