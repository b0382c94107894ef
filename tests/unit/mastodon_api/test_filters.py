"""Groups of muted words, which are the same rows as the muted words of the pages."""

from typing import Any

import pytest

from accounts import services
from accounts.models import Filter, FilterGroup, User
from tests.support.fixture_types import Drain
from tests.support.visitors.third_party import AppClient

GROUPS = "/api/v2/filters"


def create(app: AppClient, *words: str, **params: Any) -> dict[str, Any]:
    keywords = [{"keyword": word} for word in words]
    return app.post(
        GROUPS,
        **{"title": "Sport", "context": ["public"], "keywords_attributes": keywords} | params,
    )


def words_of(app: AppClient) -> dict[str, list[str]]:
    return {
        group["title"]: [word["keyword"] for word in group["keywords"]] for group in app.get(GROUPS)
    }


def test_a_group_begins_empty_and_folds_or_hides_by_its_words(
    alices: AppClient, bobs: AppClient, drain: Drain
) -> None:
    alices.post("statuses", status="The final is today")
    path = f"{GROUPS}/{create(bobs, context=['public', 'thread', 'account'])['id']}"

    bobs.post(f"{path}/keywords", keyword="final")
    drain()

    [result] = bobs.get("timelines/public")[0]["filtered"]
    assert (result["keyword_matches"], result["filter"]["context"]) == (
        ["final"],
        bobs.get(path)["context"],
    )
    assert set(result["filter"]["context"]) == {"public", "thread"}
    bobs.put(path, filter_action="hide")
    drain()
    assert bobs.get("timelines/public") == []


@pytest.mark.core
def test_one_request_adds_changes_and_removes_words(bobs: AppClient) -> None:
    group = create(bobs, "goal", "final", expires_in=3600)
    goal, final = (word["id"] for word in group["keywords"])
    changes = [{"id": goal, "_destroy": True}, {"id": final, "keyword": "goal"}, {"keyword": "cup"}]

    changed = bobs.put(f"{GROUPS}/{group['id']}", keywords_attributes=changes, expires_in="")

    assert (words_of(bobs), changed["expires_at"]) == ({"Sport": ["goal", "cup"]}, None)
    assert not Filter.objects.exclude(until=None).exists()


@pytest.mark.parametrize("words", [("cup", "Rain"), ("cup", "CUP"), ("cup", " ")])
def test_a_refused_word_leaves_nothing_behind(
    words: tuple[str, ...], bob: User, bobs: AppClient
) -> None:
    services.create_filter(user_id=bob.id, phrase="rain")
    keywords = [{"keyword": word} for word in words]

    assert (
        bobs.refusal("POST", GROUPS, title="Sport", context=["home"], keywords_attributes=keywords)[
            0
        ]
        == 422
    )
    assert words_of(bobs) == {"rain": ["rain"]}


def test_a_lone_word_grows_into_a_group_and_leaves_it_again(bob: User, bobs: AppClient) -> None:
    rain = services.create_filter(user_id=bob.id, phrase="rain")

    bobs.put(f"{GROUPS}/{rain.id}", title="Weather", keywords_attributes=[{"keyword": "snow"}])
    assert words_of(bobs) == {"Weather": ["rain", "snow"]}
    services.update_filter(user_id=bob.id, filter_id=rain.id, action="warn")

    assert words_of(bobs) == {"Weather": ["snow"], "rain": ["rain"]}


def test_a_group_is_its_owners_alone_and_goes_with_its_words(
    alices: AppClient, bobs: AppClient
) -> None:
    group = create(bobs, "goal")
    path, stolen = f"{GROUPS}/{group['id']}", [{"id": group["keywords"][0]["id"], "keyword": "x"}]

    assert {alices.refusal(method, path)[0] for method in ("GET", "PUT", "DELETE")} == {404}
    assert (
        alices.refusal("PUT", f"{GROUPS}/{create(alices)['id']}", keywords_attributes=stolen)[0]
        == 404
    )
    bobs.delete(path)
    assert (Filter.objects.count(), FilterGroup.objects.count()) == (0, 1)


def test_version_1_has_the_single_words(bobs: AppClient) -> None:
    muted = bobs.post("filters", phrase="rain", context=["home", "thread"], irreversible=True)

    assert bobs.get("filters") == [muted]
    assert (Filter.objects.get().action, Filter.objects.get().contexts) == ("hide", "home threads")


def test_a_filter_for_profiles_alone_is_refused_with_the_reason(alices: AppClient) -> None:
    refusal = alices.refusal("POST", "/api/v2/filters", title="Sport", context=["account"])

    assert refusal == (422, "context: filters do not apply on profiles here: add another place")
