"""An app saves the user's profile and settings."""

from base64 import b64encode
from typing import Any

import pytest
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart

from accounts.models import User
from tests.support.visitors.third_party import AppClient, check
from tests.unit.mastodon_api.conftest import image_file

UPDATE = "accounts/update_credentials"


def test_hidden_collections_are_empty_for_others(
    alice: User, bob: User, alices: AppClient, bobs: AppClient
) -> None:
    alices.post(f"accounts/{bob.id}/follow")
    bobs.post(f"accounts/{alice.id}/follow")
    paths = [f"accounts/{alice.id}/{kind}" for kind in ("followers", "following")]

    assert alices.patch(UPDATE, hide_collections=True)["source"]["hide_collections"] is True

    assert [len(app.get(path)) for app in (alices, bobs) for path in paths] == [1, 1, 0, 0]
    account = bobs.get(f"accounts/{alice.id}")
    assert (account["hide_collections"], account["followers_count"]) == (True, 1)


@pytest.mark.parametrize(
    "changes",
    [
        {},
        {"locked": True, "hide_collections": True, "discoverable": False},
        {"source": {"privacy": "private", "quote_policy": "nobody"}},
        {"fields_attributes": [{"name": "Tea", "value": ""}]},
    ],
    ids=["new", "withdrawn", "private", "half a field"],
)
def test_the_current_values_can_be_sent_back(alices: AppClient, changes: dict[str, Any]) -> None:
    saved = alices.patch(UPDATE, **changes)
    source = saved["source"]

    again = alices.patch(
        UPDATE, **saved | {"note": source["note"], "fields_attributes": source["fields"]}
    )

    assert again == saved


def test_the_default_quote_policy_applies_to_new_statuses(alices: AppClient) -> None:
    account = alices.patch(UPDATE, source={"quote_policy": "followers"})

    assert account["source"]["quote_policy"] == "followers"
    assert alices.post("statuses", status="Hi")["quote_approval"]["automatic"] == ["followers"]


@pytest.mark.parametrize(
    ("changes", "remedy"),
    [
        ({"source": {"quote_policy": "friends"}}, "must be one of public"),
        ({"fields_attributes": [{"name": "", "value": "Green"}]}, "give each field a name"),
        ({"fields_attributes": {"first": {"name": "Tea"}}}, "whole numbers as its indexes"),
        ({"avatar": "data:image/png;base64,A"}, "a data: URI in Base64"),
        ({"header": "https://elsewhere.example/a.png"}, "must be a file"),
    ],
)
def test_a_refusal_says_what_to_change_and_changes_nothing(
    alices: AppClient, changes: dict[str, Any], remedy: str
) -> None:
    status, error = alices.refusal("PATCH", UPDATE, note="New", **changes)

    assert status == 422
    assert remedy in error
    assert alices.get("accounts/verify_credentials")["note"] == ""


def test_the_index_of_a_field_may_be_negative(alices: AppClient) -> None:
    fields = {"7": {"name": "Tea", "value": "Green"}, "-3": {"name": "Bread", "value": "Rye"}}

    saved = alices.patch(UPDATE, fields_attributes=fields)["fields"]

    assert [field["name"] for field in saved] == ["Tea", "Bread"]


def test_a_field_needs_no_value(alices: AppClient) -> None:
    [field] = alices.patch(UPDATE, fields_attributes=[{"name": "Tea", "value": ""}])["fields"]

    assert (field["name"], field["value"]) == ("Tea", "")


@pytest.mark.parametrize("name", ["avatar", "header"])
def test_a_picture_may_be_a_data_uri(alices: AppClient, name: str) -> None:
    uri = f"data:image/png;base64,{b64encode(image_file().read()).decode()}"

    url = alices.patch(UPDATE, **{name: uri})[name]

    assert "/media/files/" in url
    for unchanged in (url, "", "undefined"):
        assert alices.patch(UPDATE, **{name: unchanged})[name] == url


@pytest.mark.parametrize("name", ["avatar", "header"])
def test_the_refusal_of_a_broken_picture_names_its_parameter(alices: AppClient, name: str) -> None:
    uri = f"data:image/png;base64,{b64encode(b'no picture').decode()}"

    status, error = alices.refusal("PATCH", UPDATE, **{name: uri})

    assert (status, error.partition(":")[0]) == (422, name)


def test_a_picture_without_a_file_name_is_refused(alices: AppClient) -> None:
    body = encode_multipart(BOUNDARY, {"avatar": image_file().read()})

    response = check(alices.client.patch(f"/api/v1/{UPDATE}", body, MULTIPART_CONTENT))

    assert response.status_code == 422
    assert "avatar: must be a file with a file name" in response.json()["error"]


def test_the_private_preset_of_an_iphone_saves_all_its_values(alices: AppClient) -> None:
    preset = {"locked": "true", "hide_collections": "true", "discoverable": "false"}
    preset |= {"source[privacy]": "private", "indexable": "false"}

    body = encode_multipart(BOUNDARY, preset)
    alices.client.generic("PATCH", f"/api/v1/{UPDATE}", body, MULTIPART_CONTENT)

    account = alices.get("accounts/verify_credentials")
    assert (account["locked"], account["hide_collections"]) == (True, True)
    assert (account["discoverable"], account["indexable"]) == (False, False)
    assert (account["source"]["privacy"], account["source"]["indexable"]) == ("private", False)
    assert alices.patch(UPDATE, indexable=True)["indexable"] is True
