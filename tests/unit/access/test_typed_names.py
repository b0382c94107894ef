"""On every way of writing, only a name that was typed whole makes a reader."""

from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

import pytest
from django.test import Client
from hypothesis import given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from tests.support.factories import PASSWORD, UserFactory
from tests.support.features.drafts import DRAFTS, SCHEDULED, body_of, later, make_due, save
from tests.support.features.messages import readers, refusal, send
from tests.support.features.timelines import Person
from tests.support.visitors.html_forms import submit
from tests.support.visitors.third_party import app_of
from tweets.models import Draft, IdempotencyKey, Tweet
from tweets.services.scheduling import post_due_drafts

NAMES = ("anna", "anna.b", "anna.b.c", "anna-b", "annab", "other.example")
OUR_HOST = "testserver"
MESSAGE, FOLLOWERS = "mentioned", "followers"
IN_APPS = {MESSAGE: "direct", FOLLOWERS: "private"}


class Author:
    """Each way of writing posts one text with a visibility, and returns the last response."""

    def __init__(self) -> None:
        self.user = UserFactory.create(username="alice")
        self.person, self.app = Person(self.user), app_of(self.user)
        self.api = self.person.client
        self.others = [Person(UserFactory.create(username=name)) for name in NAMES]

    def post(self, text: str, visibility: str) -> Any:
        return self.api.post("/tweet", {"content": text, "visibility": visibility})

    def reply(self, text: str, visibility: str) -> Any:
        path = f"/tweet/{self.person.post('hello')}/reply"
        return self.api.post(path, {"content": text, "visibility": visibility})

    def edit(self, text: str, visibility: str) -> Any:
        id = self.person.post("@annab hello", visibility=visibility)
        return self.api.patch(f"/tweet/{id}", {"content": text})

    def continue_thread(self, text: str, visibility: str) -> Any:
        return self.api.post("/threads", body_of("@annab hello", text, visibility=visibility))

    def edit_later_post(self, text: str, visibility: str) -> Any:
        id = self.continue_thread("more", visibility).json()["tweets"][1]["id"]
        return self.api.patch(f"/tweet/{id}", {"content": text})

    def publish_draft(self, text: str, visibility: str) -> Any:
        id = save(self.api, text, visibility=visibility)["id"]
        return self.api.post(f"{DRAFTS}/{id}/publish")

    def schedule(self, text: str, visibility: str) -> Any:
        body = body_of(text, visibility=visibility, scheduled_at=later(days=1))
        return self._run_schedule(self.api.post(SCHEDULED, body))

    def post_in_app(self, text: str, visibility: str, **params: str) -> Any:
        audience = IN_APPS[visibility]
        return self.app.ask("POST", "statuses", status=text, visibility=audience, **params)

    def edit_in_app(self, text: str, visibility: str) -> Any:
        id = self.post_in_app("@annab hello", visibility).json()["id"]
        return self.app.ask("PUT", f"statuses/{id}", status=text)

    def schedule_in_app(self, text: str, visibility: str) -> Any:
        return self._run_schedule(self.post_in_app(text, visibility, scheduled_at=later(days=1)))

    def post_on_page(self, text: str, visibility: str) -> Any:
        browser = Client()
        browser.post("/login", {"email": self.user.email, "password": PASSWORD})
        page = submit(browser.get("/compose"), content=text, visibility=visibility)
        is_confirming = page.request["PATH_INFO"] == "/compose"  # it shows the To line first
        return submit(page) if is_confirming else page

    def rename(self, first_names: set[str]) -> None:
        """Gives these users a new name, and the others their first name back."""
        User.objects.update(renamed_at=None)
        for other in self.others:
            name = f"new_{other.username}" if other.username in first_names else other.username
            if User.objects.named(name).exists():
                continue
            body = {"username": name, "password": PASSWORD}
            assert other.client.post("/users/me/username", body).status_code == 200

    def find_readers(self) -> set[str] | None:
        """Returns the readers of the secret, or None if it was not posted."""
        tweet = Tweet.objects.filter(content__contains="secret").first()
        return tweet and set(readers(tweet.id, self.others))

    def _run_schedule(self, response: Any) -> Any:
        make_due()
        post_due_drafts()
        return response


Way = Callable[[Author, str, str], Any]
API_WAYS: list[Way] = [
    Author.post,
    Author.reply,
    Author.edit,
    Author.continue_thread,
    Author.edit_later_post,
    Author.publish_draft,
    Author.schedule,
]
WAYS: list[Way] = [
    *API_WAYS,
    Author.post_in_app,
    Author.edit_in_app,
    Author.schedule_in_app,
    Author.post_on_page,
]
every_way = pytest.mark.parametrize("write", WAYS, ids=lambda way: way.__name__)


class Word(NamedTuple):
    sign: str
    name: str
    ending: str
    host: str
    punctuation: str

    @property
    def meant(self) -> str | None:
        return self.name.lower() if not self.ending and self.host in ("", f"@{OUR_HOST}") else None

    @property
    def is_foreign(self) -> bool:
        return self.host not in ("", f"@{OUR_HOST}")


words = st.builds(
    Word,
    sign=st.sampled_from(["@", "\uff20"]),
    name=st.sampled_from([*NAMES, "Anna.B"]),
    ending=st.just("")
    | st.sampled_from([".x", "-x", "é", ".bé", ".ж", "です", "\u0301", "\u2011b", "\u200bb", "+x"]),
    host=st.sampled_from(["", "", f"@{OUR_HOST}", "@other.example", f"@{OUR_HOST}.example"]),
    punctuation=st.sampled_from(["", ".", ",", ":", "!", "...", "?"]),
)


@pytest.fixture
def author(db: None, settings: Settings) -> Author:
    settings.SITE_URL = f"http://{OUR_HOST}"
    return Author()


@pytest.mark.slow
@every_way
def test_only_whole_names_make_readers(
    author: Author, write: Way, pytestconfig: pytest.Config
) -> None:
    @hypothesis_settings(max_examples=60 if pytestconfig.getoption("--full") else 10)
    @given(
        st.lists(words, min_size=1, max_size=3),
        st.sampled_from([MESSAGE, FOLLOWERS]),
        st.sets(st.sampled_from(NAMES)),
    )
    def check(typed: list[Word], visibility: str, renamed: set[str]) -> None:
        author.rename(renamed)
        Tweet.objects.update(content="earlier")
        Draft.objects.all().delete()
        IdempotencyKey.objects.all().delete()  # the page takes the same text for a repeat
        meant = {word.meant for word in typed if word.meant}

        write(author, " ".join([*map("".join, typed), "secret"]), visibility)

        if visibility == MESSAGE and any(word.is_foreign for word in typed):
            assert author.find_readers() is None
        elif visibility == FOLLOWERS or write in API_WAYS or all(word.meant for word in typed):
            assert author.find_readers() == meant
        else:  # apps and pages refuse an unknown name
            assert author.find_readers() is None

    check()


@every_way
def test_a_message_to_another_host_is_refused(author: Author, write: Way) -> None:
    response = write(author, "@anna.b@other.example secret", MESSAGE)

    assert (response.status_code, author.find_readers()) == (422, None)
    assert "@anna.b@other.example" in response.text


@pytest.mark.parametrize("visibility", ["public", FOLLOWERS])
def test_a_handle_is_a_mention_only_with_our_host(author: Author, visibility: str) -> None:
    tweet = author.post(f"@anna.b@{OUR_HOST} @anna-b@other.example", visibility).json()["tweet"]

    [mention] = tweet["entities"]["mentions"]
    assert (mention["username"], mention["start"], mention["end"]) == ("anna.b", 0, 18)


@pytest.mark.parametrize("write", [Author.continue_thread, Author.edit_later_post])
def test_a_later_post_with_an_attached_name_inherits_nobody(author: Author, write: Way) -> None:
    write(author, "*@anna* secret", MESSAGE)

    assert author.find_readers() == set()
    assert write(author, "*@anna@other.example*", MESSAGE).status_code == 422


def test_another_host_is_text_beside_recipient_ids(author: Author) -> None:
    send(author.person, "@anna.b@other.example secret", author.others[0])

    assert author.find_readers() == {"anna"}


def test_an_app_cannot_change_the_names_of_a_message_with_stored_recipients(author: Author) -> None:
    id = send(author.person, "@anna hi", author.others[0])
    edit = partial(author.app.ask, "PUT", f"statuses/{id}")

    assert edit(status="@annab secret").status_code == 422
    assert edit(status="secret").status_code == 422
    assert author.find_readers() is None
    assert edit(status="@anna secret").status_code == 200
    checked = author.api.patch(f"/tweet/{id}", {"content": "@annab hi", "check_names": True})
    assert list(refusal(checked)[1]) == ["content"]


def test_an_app_cannot_readdress_a_reply_that_never_named_its_reader(author: Author) -> None:
    parent = author.others[0].post("hello")
    body = {"content": "hi", "visibility": MESSAGE}
    id = author.api.post(f"/tweet/{parent}/reply", body).json()["tweet"]["id"]

    status, problem = author.app.refusal("PUT", f"statuses/{id}", status="@annab secret")

    assert (status, "must mention @anna," in problem) == (422, True)
    accounts.suspend(user_id=author.others[0].id)
    assert author.app.refusal("PUT", f"statuses/{id}", status="@annab secret")[0] == 422
    accounts.restore(user_id=author.others[0].id)
    author.others[0] = Person(User.objects.get(username="anna"))
    author.app.put(f"statuses/{id}", status="secret")
    assert author.find_readers() == {"anna"}


def test_a_redraft_names_only_the_recipients(author: Author) -> None:
    id = send(author.person, "@annab@other.example @日本@annab secret", author.others[0])

    text = author.app.delete(f"statuses/{id}")["text"]

    assert text == "@anna annab@other.example 日本annab secret"
