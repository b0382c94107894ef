"""Mastodon's own apps save a whole page of settings at once, and often drop the error."""

from datetime import datetime, timedelta

import pytest
from django.utils import timezone

from tests.support.visitors.third_party import AppClient

PROFILE, FILTERS = "accounts/update_credentials", "/api/v2/filters"
POLICY = "/api/v2/notifications/policy"


@pytest.mark.parametrize("privacy", ["public", "unlisted", "private", "direct"])
@pytest.mark.parametrize("quote_policy", ["public", "followers", "nobody"])
def test_the_privacy_page_is_saved(alices: AppClient, privacy: str, quote_policy: str) -> None:
    source = {"privacy": privacy, "quote_policy": quote_policy}

    account = alices.patch(PROFILE, hide_collections=True, discoverable=False, source=source)

    saved = source | {"hide_collections": True, "discoverable": False}
    assert saved.items() <= account["source"].items()
    assert alices.post("statuses", status="Hello")["visibility"] == privacy


def test_locking_keeps_a_narrower_default(alices: AppClient) -> None:
    account = alices.patch(PROFILE, locked=True, source={"privacy": "direct"})

    assert (account["locked"], account["source"]["privacy"]) == (True, "direct")


@pytest.mark.parametrize(("tag", "code"), [("zh-Hant-TW", "zh"), ("fil", "fil"), ("und", "und")])
def test_a_phones_language_tag_is_accepted(alices: AppClient, tag: str, code: str) -> None:
    assert alices.patch(PROFILE, source={"language": tag})["source"]["language"] == code


def test_a_list_stays_exclusive_when_it_is_renamed(alices: AppClient) -> None:
    created = alices.post("lists", title="News", replies_policy="none", exclusive=True)
    renamed = alices.put(f"lists/{created['id']}", title="Papers")

    assert (created["exclusive"], created["replies_policy"]) == (True, "followed")
    assert renamed == created | {"title": "Papers"}


def test_an_invalid_flag_does_not_rename_a_list(alices: AppClient) -> None:
    created = alices.post("lists", title="News")
    path = f"lists/{created['id']}"

    assert alices.refusal("PUT", path, title="Papers", exclusive="maybe")[0] == 422
    assert alices.get(path) == created


def test_the_iphones_spelling_of_a_rule_is_obeyed(alices: AppClient) -> None:
    assert alices.patch(POLICY, for_Limited_accounts="drop")["for_limited_accounts"] == "drop"


def test_a_filter_may_end_on_a_distant_date(alices: AppClient) -> None:
    duration = timedelta(days=20 * 365)

    created = alices.post(
        FILTERS,
        title="Sport",
        context=["home"],
        expires_in=int(duration.total_seconds()),
        keywords_attributes=[{"keyword": "cup"}],
    )

    end = datetime.fromisoformat(created["expires_at"])
    assert abs(end - timezone.now() - duration) < timedelta(minutes=1)


def test_a_filter_may_have_no_words(alices: AppClient) -> None:
    created = alices.post(FILTERS, title="Sport", context=["home"], keywords_attributes=[])

    assert alices.get(FILTERS) == [created]
