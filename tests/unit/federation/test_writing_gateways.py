"""Members write to remote people on the pages and in apps."""

from urllib.parse import unquote

import pytest

from accounts.models import User
from federation.models import Lookup
from tests.support.features.drafts import later, save
from tests.support.features.remote import make_remote_tweet
from tests.support.visitors.html_forms import submit
from tests.unit.federation import test_gateways, test_writing
from tests.unit.federation.test_writing import HANDLE, REMEDY, recipients
from tweets.models import Tweet

emil, no_spare_thread = test_writing.emil, test_gateways.no_spare_thread
pytestmark = pytest.mark.usefixtures("no_spare_thread")

NOTICE = "can read and keep"
SCRIPT = {"HX-Request": "true"}


@pytest.fixture
def ways(alice, alices, as_alice, post, visit):
    """The ways of writing a text that look up its handles."""
    browser = visit(alice)

    def draft(text="hi"):
        return f"/drafts/{save(as_alice, text)['id']}"

    return {
        "post": lambda text: submit(browser.get("/compose"), content=text),
        "message": lambda text: browser.post(
            "/compose", {"content": text, "visibility": "mentioned"}
        ),
        "to_line": lambda text: browser.post("/compose/recipients", {"names": text}),
        "edit": lambda text: browser.post(f"/@alice/{post()}/edit", {"content": text}),
        "draft": lambda text: browser.post(draft(), {"content": text}),
        "post_draft": lambda text: browser.post(f"{draft(text)}/publish"),
        "schedule": lambda text: browser.post(
            f"{draft(text)}/schedule", {"time": later(days=1)[:16], "zone": "UTC"}
        ),
        "chat": lambda text: browser.get(f"/messages/{text.replace(' @', ',')}"),
        "app": lambda text: alices.post("statuses", status=text),
        "app_edit": lambda text: alices.put(
            f"statuses/{alices.post('statuses', status='hi')['id']}", status=text
        ),
    }


@pytest.mark.parametrize(
    "way",
    [
        "post",
        "message",
        "to_line",
        "edit",
        "draft",
        "post_draft",
        "schedule",
        "chat",
        "app",
        "app_edit",
    ],
)
def test_only_unknown_handles_are_looked_up(ways, way, emil, dora):
    ways[way](f"@{HANDLE} @{dora.handle}")

    assert [lookup.query for lookup in Lookup.objects.all()] == [dora.handle]


def test_neither_typing_nor_the_text_of_a_message_causes_a_lookup(alice, bob, dora, visit):
    browser = visit(alice)
    message = {"content": f"@{dora.handle}", "visibility": "mentioned", "to_names": "bob"}

    assert "Look them up" in browser.get("/messages/new", {"q": dora.handle}).text
    assert browser.post("/compose", message).status_code == 302
    assert not Lookup.objects.exists()


def test_a_chat_says_who_else_can_read_it(alice, bob, emil, visit):
    browser, path = visit(alice), f"/messages/@{HANDLE}"

    assert NOTICE in browser.get(path).text
    assert NOTICE not in browser.get("/messages/@bob").text
    browser.post(path, {"to": emil.id, "content": "hi"})
    assert recipients(Tweet.objects.get().id) == {emil.id}


def test_the_pages_show_why_consent_is_needed(bob, emil, visit):
    browser, id = visit(bob), make_remote_tweet(emil).id
    message = {"to": emil.id, "content": "hi"}

    assert REMEDY in browser.post(f"/t/{id}/like").text
    assert REMEDY in unquote(browser.post(f"/t/{id}/repost", headers=SCRIPT)["X-Reason"])
    assert REMEDY in browser.post("/compose", {"reply": id, "content": "hi"}).text
    assert REMEDY in browser.post(f"/messages/@{HANDLE}", message).text
    assert REMEDY in unquote(browser.post("/messages/send", message, headers=SCRIPT)["X-Reason"])


def test_an_app_answers_a_remote_message(alice, alices, emil):
    parent = make_remote_tweet(emil, to=[alice], visibility="mentioned")
    status = alices.get("conversations")[0]["last_status"]

    alices.post("statuses", status=f"@{status['account']['acct']} hi", in_reply_to_id=status["id"])

    assert recipients(Tweet.objects.get(parent_id=parent.id).id) == {emil.id}


def test_a_name_in_a_remote_bio_is_no_link(emil, client):
    User.objects.filter(id=emil.id).update(bio="I like @alice")

    assert "I like <bdi>@alice</bdi>" in client.get(f"/@{HANDLE}").text


def test_a_remote_message_shows_its_host(alice, emil, visit):
    make_remote_tweet(emil, to=[alice], visibility="mentioned")

    page = visit(alice).get(f"/messages/@{HANDLE}", follow=True).text

    assert f'<bdi class="remote">@{HANDLE}<' in page
    assert f'<small class="remote">@{HANDLE}<' in page
