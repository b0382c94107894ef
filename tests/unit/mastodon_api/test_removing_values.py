"""Null, or a list with one empty value, removes a value where it does so on Mastodon."""

import pytest
from django.test.client import BOUNDARY, MULTIPART_CONTENT, encode_multipart

from tests.support.visitors.third_party import AppClient
from tests.unit.mastodon_api.conftest import upload

PROFILE = "accounts/update_credentials"
FIELDS = [{"name": "Pronouns", "value": "she"}]


@pytest.mark.parametrize(
    ("path", "words"),
    [
        ("/api/v1/filters", {"phrase": "cup"}),
        ("/api/v2/filters", {"title": "Sport", "keywords_attributes": [{"keyword": "cup"}]}),
    ],
)
def test_null_removes_a_filters_expiry(
    alices: AppClient, path: str, words: dict[str, object]
) -> None:
    created = alices.post(path, context=["home"], expires_in=3600, **words)
    url = f"{path}/{created['id']}"

    assert alices.put(url, context=["public"])["expires_at"] == created["expires_at"] is not None
    assert alices.put(url, expires_in=None)["expires_at"] is None


def test_null_removes_an_uploads_description(alices: AppClient) -> None:
    path = f"media/{upload(alices, description='A lake')['id']}"

    assert alices.put(path, focus="0,0")["description"] == "A lake"
    assert alices.put(path, description=None)["description"] is None


def test_null_removes_a_description_in_an_edit(alices: AppClient) -> None:
    media_id = upload(alices, description="A lake")["id"]
    id = alices.post("statuses", status="Look", media_ids=[media_id])["id"]

    edited = alices.put(f"statuses/{id}", media_attributes=[{"id": media_id, "description": None}])

    assert edited["media_attachments"][0]["description"] is None


def test_an_empty_value_removes_the_media_in_an_edit(alices: AppClient) -> None:
    id = alices.post("statuses", status="Look", media_ids=[upload(alices)["id"]])["id"]

    assert alices.put(f"statuses/{id}", media_ids=[""])["media_attachments"] == []


def test_null_removes_the_default_language(alices: AppClient) -> None:
    alices.patch(PROFILE, source={"language": "de"})

    assert alices.patch(PROFILE, source={"sensitive": True})["source"]["language"] == "de"
    assert not alices.patch(PROFILE, source={"language": None})["source"]["language"]


def test_an_empty_value_removes_the_last_profile_field(alices: AppClient) -> None:
    alices.patch(PROFILE, fields_attributes=FIELDS)
    form = encode_multipart(BOUNDARY, {"fields_attributes[]": ""})

    response = alices.client.patch(f"/api/v1/{PROFILE}", form, MULTIPART_CONTENT)

    assert response.json()["fields"] == []


def test_null_keeps_the_profile(alices: AppClient) -> None:
    before = alices.patch(PROFILE, display_name="Alice", note="Hi", fields_attributes=FIELDS)

    assert alices.patch(PROFILE, display_name=None, note=None, fields_attributes=None) == before


def test_null_keeps_a_statuss_text_and_media(alices: AppClient) -> None:
    id = alices.post("statuses", status="Look", media_ids=[upload(alices)["id"]])["id"]

    edited = alices.put(f"statuses/{id}", status=None, media_ids=None, language="de")

    assert (edited["content"], len(edited["media_attachments"])) == ("<p>Look</p>", 1)
