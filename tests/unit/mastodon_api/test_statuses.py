"""Posting, reading, editing and deleting statuses."""

import re
from html import unescape
from typing import Any

import pytest
from django.utils.html import strip_tags

from accounts import services
from accounts.models import User
from mastodon_api.presentation import forget_accounts
from tests.support.factories import UserFactory
from tests.support.features.drafts import later
from tests.support.fixture_types import Drain, SignIn
from tests.support.visitors.third_party import AppClient, app_of
from tests.unit.mastodon_api.conftest import upload
from tweets.models import Tweet

POLL = {"options": ["Skis", "Sledge"], "expires_in": 3600, "hide_totals": True}


@pytest.mark.core
def test_the_content_is_the_text_with_links(alices: AppClient, bob: User) -> None:
    text = '<img src=x onerror="a"> & @bob #Snow\nhttps://www.example.com/a/very/long/path/indeed?x=1&y="2'

    status = alices.post("statuses", status=text)

    assert unescape(strip_tags(status["content"].replace("<br />", "\n"))) == text
    assert set(re.findall(r"<(\w+)", status["content"])) == {"p", "br", "a", "span"}
    for url in (status["mentions"][0]["url"], status["tags"][0]["url"]):
        assert f'href="{url}"' in status["content"]
    assert alices.client.get(status["url"], follow=True).status_code == 200


def test_a_profile_stays_text(alices: AppClient) -> None:
    fields = [{"name": "Site", "value": "<b>x</b> example.com"}]

    account = alices.patch(
        "accounts/update_credentials", note="<script>\n\n#maps", fields_attributes=fields
    )

    assert account["note"].startswith("<p>&lt;script&gt;</p><p><a ")
    assert account["fields"][0]["value"].startswith(
        '&lt;b&gt;x&lt;/b&gt; <a href="http://example.com"'
    )


def test_our_host_and_a_region_are_dropped(alices: AppClient, bob: User) -> None:
    status = alices.post(
        "statuses",
        status="@bob@testserver @bob@testserver.example",
        language="pt-BR",
        spoiler_text="cw",
    )

    assert alices.get(f"statuses/{status['id']}/source")["text"] == "@bob @bob@testserver.example"
    assert (status["language"], status["sensitive"], len(status["mentions"])) == ("pt", True, 1)


@pytest.mark.core
def test_a_repeated_key_posts_once(alices: AppClient) -> None:
    alices.client.defaults["HTTP_IDEMPOTENCY_KEY"] = "once"

    first, second = (alices.post("statuses", status="Hello")["id"] for _ in range(2))

    assert (first, Tweet.objects.count()) == (second, 1)


def test_errors_name_the_parameter_of_the_app(alices: AppClient) -> None:
    assert alices.refusal("POST", "statuses", status="x" * 281)[1].startswith("status: ")
    assert alices.refusal("POST", "statuses", status="x", visibility="local")[1].startswith(
        "visibility: "
    )
    assert alices.refusal("POST", "statuses", status="x", quote_approval_policy="nope")[0] == 422


@pytest.mark.core
def test_a_default_applies_but_never_widens_a_reply(alices: AppClient, bobs: AppClient) -> None:
    alices.patch(
        "accounts/update_credentials",
        source={"privacy": "unlisted", "language": "de", "sensitive": True},
    )
    message = bobs.post("statuses", status="@alice psst", visibility="direct")

    usual = alices.post("statuses", status="Hallo")
    reply = alices.post("statuses", status="@bob ja", in_reply_to_id=message["id"])

    assert (usual["visibility"], usual["language"], usual["sensitive"]) == ("unlisted", "de", False)
    assert (reply["visibility"], reply["in_reply_to_id"]) == ("direct", message["id"])


@pytest.mark.parametrize("visibility", ["private", "direct"])
def test_a_private_reply_must_mention_whom_it_answers(
    visibility: str, alices: AppClient, bobs: AppClient, carol: User
) -> None:
    reply = {
        "in_reply_to_id": bobs.post("statuses", status="Hello")["id"],
        "visibility": visibility,
    }
    posted = alices.post("statuses", status="@Bob @carol hi", **reply)

    refusals = [
        alices.refusal("POST", "statuses", status="@carol about him", **reply),
        alices.refusal(
            "POST", "statuses", status="@carol about him", scheduled_at=later(hours=1), **reply
        ),
        alices.refusal("PUT", f"statuses/{posted['id']}", status="@carol about him"),
    ]

    assert set(refusals) == {
        (422, "status: must mention @bob, who can read every reply to their status")
    }


def test_a_message_to_a_blocker_fails_like_one_to_nobody(
    alice: User, bob: User, alices: AppClient
) -> None:
    services.block(user_id=bob.id, target_id=alice.id)

    for name in ("bob", "nobody"):
        refusal = alices.refusal("POST", "statuses", status=f"@{name} hi", visibility="direct")
        assert refusal == (422, f"status: @{name} cannot get a message from you")


def test_a_message_from_the_pages_keeps_its_recipients(
    alice: User, bob: User, carol: User, alices: AppClient, sign_in: SignIn, drain: Drain
) -> None:
    body = {"content": "Do not tell @carol", "recipient_ids": [str(bob.id)]}
    id = sign_in(alice).post("/tweet", body).json()["tweet"]["id"]

    edited = alices.put(f"statuses/{id}", status="Never tell @carol")
    drain()

    assert [mention["acct"] for mention in edited["mentions"]] == ["bob"]
    assert alices.delete(f"statuses/{id}")["text"] == "@bob Never tell carol"


@pytest.mark.core
def test_a_poll_shows_zeros_until_one_has_voted(alices: AppClient, bobs: AppClient) -> None:
    status = alices.post("statuses", status="Which?", poll=POLL | {"hide_totals": False})
    path = f"polls/{status['poll']['id']}"

    polls = [bobs.post(f"{path}/votes", choices=[1]), app_of(UserFactory.create()).get(path)]

    counts = [[option["votes_count"] for option in poll["options"]] for poll in polls]
    assert counts == [[0, 1], [0, 0]]


def test_an_edit_with_the_same_poll_keeps_its_votes_and_its_end(
    alices: AppClient, bobs: AppClient
) -> None:
    status = alices.post("statuses", status="Which?", poll=POLL)
    bobs.post(f"polls/{status['poll']['id']}/votes", choices=[1])

    edited = alices.put(
        f"statuses/{status['id']}", status="Which one?", poll=POLL | {"hide_totals": False}
    )

    assert edited["poll"] == status["poll"] | {"votes_count": 1, "voters_count": 1}
    assert [option["votes_count"] for option in edited["poll"]["options"]] == [None, None]
    assert alices.refusal("PUT", f"statuses/{status['id']}", status="None")[1].startswith("poll: ")
    history = bobs.get(f"statuses/{status['id']}/history")
    assert [version["content"] for version in history] == ["<p>Which?</p>", "<p>Which one?</p>"]


def test_an_edit_describes_media(alices: AppClient) -> None:
    id = upload(alices, description="A heron", focus="0.5,-0.25")["id"]
    status = alices.post("statuses", media_ids=[id])
    path = f"statuses/{status['id']}"

    edited = alices.put(
        path, status="", media_ids=[id], media_attributes=[{"id": id, "description": "A crane"}]
    )

    [attachment] = edited["media_attachments"]
    assert (attachment["description"], attachment["meta"]["focus"]) == (
        "A crane",
        {"x": 0.5, "y": -0.25},
    )


def test_an_edit_with_too_long_a_description_changes_nothing(alices: AppClient) -> None:
    id = upload(alices)["id"]
    path = f"statuses/{alices.post('statuses', status='Before', media_ids=[id])['id']}"
    described = [{"id": id, "description": "x" * 1501}]

    refusal = alices.refusal(
        "PUT", path, status="After", media_ids=[id], media_attributes=described
    )

    assert refusal == (422, "media_attributes[][description]: must have at most 1500 characters")
    assert alices.get(path)["content"] == "<p>Before</p>"


def test_a_deleted_status_can_be_written_anew_with_its_media(
    alices: AppClient, drain: Drain
) -> None:
    status = alices.post("statuses", status="Hello", media_ids=[upload(alices)["id"]])

    deleted = alices.delete(f"statuses/{status['id']}")
    drain()

    ids = [media["id"] for media in deleted["media_attachments"]]
    assert (
        len(alices.post("statuses", status=deleted["text"], media_ids=ids)["media_attachments"])
        == 1
    )


@pytest.mark.core
def test_a_boost_is_a_status_of_its_own(alices: AppClient, bobs: AppClient, drain: Drain) -> None:
    id = alices.post("statuses", status="Hello")["id"]
    assert bobs.refusal("POST", f"statuses/{id}/reblog", visibility="direct")[0] == 422

    boost = bobs.post(f"statuses/{id}/reblog")

    assert (boost["account"]["acct"], boost["reblog"]["id"], boost["reblog"]["reblogged"]) == (
        "bob",
        id,
        True,
    )
    assert bobs.get(f"statuses/{boost['id']}") == boost
    assert alices.refusal("DELETE", f"statuses/{boost['id']}")[0] == 403
    bobs.delete(f"statuses/{boost['id']}")
    drain()
    assert alices.get(f"statuses/{id}")["reblogs_count"] == 0


def test_a_quote_names_its_status_until_that_is_gone(
    alices: AppClient, bobs: AppClient, drain: Drain
) -> None:
    first = alices.post("statuses", status="First")["id"]
    second = bobs.post("statuses", status="Second", quoted_status_id=first)["id"]

    third = alices.post("statuses", status="Third", quoted_status_id=second)
    assert third["quote"]["quoted_status"]["quote"] == {
        "state": "accepted",
        "quoted_status_id": first,
    }
    bobs.delete(f"statuses/{second}")
    drain()

    assert alices.get(f"statuses/{third['id']}")["quote"] == {
        "state": "deleted",
        "quoted_status": None,
    }


def test_the_context_is_depth_first_past_deleted_replies(
    alices: AppClient, bobs: AppClient, guest: AppClient, drain: Drain
) -> None:
    ids = {"root": alices.post("statuses", status="root")["id"]}
    for name, parent in [
        pair.split()
        for pair in (
            "a root",
            "b root",
            "gone a",
            "c gone",
            "d c",
            "e d",
            "secret b",
            "below secret",
        )
    ]:
        visibility = "private" if name == "secret" else "public"
        ids[name] = alices.post(
            "statuses", status=name, in_reply_to_id=ids[parent], visibility=visibility
        )["id"]
    alices.delete(f"statuses/{ids['gone']}")
    drain()

    def texts(of: str, side: str) -> list[str]:
        return [
            strip_tags(status["content"])
            for status in guest.get(f"statuses/{ids[of]}/context")[side]
        ]

    assert texts("root", "descendants") == ["a", "c", "d", "e", "b"]
    assert texts("b", "descendants") == []
    assert texts("d", "ancestors") == ["root", "a", "c"]


def test_scheduled_statuses_leave_out_what_an_app_would_damage(
    alice: User, bob: User, alices: AppClient, sign_in: SignIn
) -> None:
    part = {"content": "Later"}
    others = [
        sign_in(alice)
        .post("/users/me/scheduled", body | {"scheduled_at": later(hours=1)})
        .json()["draft"]["id"]
        for body in ({"parts": [part, part]}, {"parts": [part], "recipient_ids": [str(bob.id)]})
    ]

    scheduled = alices.post(
        "statuses", status="Soon", poll=POLL, visibility="private", scheduled_at=later(hours=1)
    )

    assert alices.get("scheduled_statuses") == [scheduled]
    assert (scheduled["params"]["text"], scheduled["params"]["visibility"]) == ("Soon", "private")
    assert {alices.refusal("DELETE", f"scheduled_statuses/{id}")[0] for id in others} == {404}


def test_a_new_name_shows_at_once_in_statuses(alices: AppClient, drain: Drain) -> None:
    path = f"statuses/{alices.post('statuses', status='Hello')['id']}"

    alices.patch("accounts/update_credentials", display_name="Alice L.")
    drain()

    assert alices.get(path)["account"]["display_name"] == "Alice L."


def test_a_page_with_an_unknown_author_is_an_outage(
    alices: AppClient, guest: AppClient, accounts_down: Any, empty_redis: None
) -> None:
    alices.post("statuses", status="Hello")
    forget_accounts()

    accounts_down()

    assert guest.refusal("GET", "timelines/public")[0] == 503
