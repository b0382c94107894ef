"""Apps read and write in groups by the word `!slug`, and know groups as lists."""

import pytest

from accounts.models import MemberGroup, User
from mastodon_api.ids import status_id
from tests.support.features.drafts import later, posted
from tests.support.features.groups import make_group, post_to, remove
from tests.support.features.timelines import Person
from tests.support.visitors.third_party import AppClient, app_of
from tweets.models import Tweet


@pytest.fixture
def app(bob: User) -> AppClient:
    return app_of(bob)


def test_a_public_reply_and_its_redraft_stay_inside(
    app: AppClient, juniors: MemberGroup, leader: Person
) -> None:
    parent_id = status_id(str(post_to(juniors, leader)))

    reply = app.post(
        "statuses", status="I will come", in_reply_to_id=parent_id, visibility="public"
    )
    text = app.delete(f"statuses/{reply['id']}")["text"]
    app.post("statuses", status=text, visibility=reply["visibility"])

    assert (reply["visibility"], text) == ("private", "!juniors I will come")
    assert "!juniors" in reply["content"]
    assert Tweet.objects.get(content="I will come").group_id == juniors.id


def test_editing_and_scheduling_keep_the_word_out_of_the_text(
    app: AppClient, juniors: MemberGroup
) -> None:
    path = f"statuses/{app.post('statuses', status='\u200f!Juniors At six')['id']}"

    app.put(path, status=app.get(f"{path}/source")["text"] + " sharp")
    scheduled = app.post("statuses", status="!juniors At ten", scheduled_at=later(days=1))

    assert posted() == ["At six sharp"]
    assert scheduled["params"]["text"] == "!juniors At ten"


@pytest.mark.parametrize(
    ("text", "visibility"),
    [
        ("!junoirs At six", "public"),
        ("!other At six", "public"),
        ("!juniors At six", "direct"),
        ("! juniors At six", "public"),
        ("@alice !juniors At six", "public"),
        ("At six !Juniors", "private"),
    ],
)
def test_a_mistake_publishes_nothing(
    app: AppClient, juniors: MemberGroup, leader: Person, text: str, visibility: str
) -> None:
    make_group(leader, name="Other", is_closed=False)

    assert app.refusal("POST", "statuses", status=text, visibility=visibility)[0] == 422
    assert posted() == []


def test_an_exclamation_before_a_groups_name_is_text(app: AppClient, juniors: MemberGroup) -> None:
    assert app.post("statuses", status="We won! Juniors too")["visibility"] == "public"


def test_a_site_without_groups_takes_the_word_as_text(app: AppClient) -> None:
    assert app.post("statuses", status="!important news")["visibility"] == "public"


def test_a_direct_reply_leaves_the_thread(
    app: AppClient, juniors: MemberGroup, leader: Person
) -> None:
    parent_id = status_id(str(post_to(juniors, leader)))

    reply = app.post("statuses", status="@alice no", in_reply_to_id=parent_id, visibility="direct")

    assert (reply["visibility"], reply["in_reply_to_id"]) == ("direct", None)


def test_a_group_is_a_list_that_cannot_be_changed(
    app: AppClient, juniors: MemberGroup, leader: Person, member: Person
) -> None:
    id, path = post_to(juniors, leader), f"lists/{juniors.id}"

    assert [item["id"] for item in app.get("lists")] == [str(juniors.id)]
    assert [item["id"] for item in app.get(f"timelines/list/{juniors.id}")] == [status_id(str(id))]
    assert len(app.get(f"{path}/accounts")) == 2
    assert app.refusal("DELETE", path)[0] == app.refusal("PUT", path, title="Mine")[0] == 422
    remove(juniors, member)
    assert app.refusal("GET", f"timelines/list/{juniors.id}")[0] == 404
