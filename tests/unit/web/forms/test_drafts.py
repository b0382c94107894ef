"""Threads, drafts and scheduled tweets in a browser without scripts."""

import re
from datetime import UTC, datetime
from html import unescape
from typing import Any

import pytest
from django.test import Client

from accounts.models import User
from common.errors import Invalid
from tests.support.factories import TweetFactory
from tests.support.features.drafts import make_due, posted
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts
from web.zones import read_time

YEAR = datetime.now(UTC).year + 1
TIME = {"time": f"{YEAR}-07-01T09:00", "zone": "Europe/Berlin"}


@pytest.fixture
def composer(visit: Visit, alice: User) -> Any:
    return visit(alice).get("/compose")


def press(page: Any, action: str = "", **typed: str) -> Any:
    """Sends the page's form with its hidden fields, texts and choices. Returns the next page."""
    [(target, form)] = re.findall(
        r'<form class="(?:composer|form)"[^>]*? action="(.*?)"(.*?)</form>', page.text, re.S
    )
    fields = [
        *re.findall(r'<input (?:type="hidden" )?name="(\w+)" value="(.*?)"', form),
        *re.findall(r'<textarea[^>]* name="(\w+)"[^>]*>(.*?)</textarea>', form, re.S),
        *re.findall(r'name="(visibility)".*?value="(\w*)" selected', form),
    ]
    said = {name: unescape(value) for name, value in fields} | typed
    client: Client = page.client
    return client.post(target, said | ({"do": action} if action else {}), follow=True)


def drafted() -> list[str]:
    return [part["content"] for part in Draft.objects.get().parts]


@pytest.mark.core
def test_a_thread_is_written_part_by_part_and_posted_once(composer: Any, alice: User) -> None:
    picture = {"media_id": str(make_image(alice.id).id), "media_alt": "a heron"}
    page = press(composer, "add", content="<b>one", visibility="followers", **picture)
    assert "&lt;b&gt;one" in page.text
    page = press(page, "add", content="wrong")
    page = press(page, "before-0", content="three", poll_1="yes", poll_2="no")
    page = press(page, "add", content="one")
    page = press(press(page, "after-0", content="two"), "remove")
    page = press(page, "after-0")
    assert posted() == []

    first, again = press(page), press(page)

    assert (posted(), Draft.objects.count()) == (["one", "two", "three"], 0)
    assert first.redirect_chain == again.redirect_chain
    one, _, three = Tweet.objects.filter(visibility="followers").order_by("id")
    assert "a heron" in one.media
    assert three.poll


def test_a_refused_thread_opens_at_the_part(composer: Any) -> None:
    page = press(press(composer, "add", content="one"), "add", content="x" * 300)
    page = press(page, content="three")

    assert "in part 2, the text must be at most 280" in page.text
    assert "xxx</textarea>" in page.text
    assert (posted(), len(drafted())) == ([], 3)


def test_a_part_that_cannot_be_saved_is_shown_again(composer: Any) -> None:
    assert "Write something first" in press(composer, "save").text
    page = press(press(composer, "add", content="one"), "save", content="two", poll_1="alone")
    assert page.status_code == 422
    press(page, "save", poll_2="together")
    assert drafted() == ["one", "two"]


def test_an_outdated_page_loses_no_text(composer: Any) -> None:
    page = press(press(composer, "add", content="first"), "before-0")
    press(page.client.get(f"/drafts/{Draft.objects.get().id}"), "save", content="from the phone")

    assert "changed elsewhere" in press(page, content="from the desk").text
    assert (drafted(), posted()) == (["from the desk", "from the phone"], [])

    press(page.client.get(f"/drafts/{Draft.objects.get().id}/delete"))
    assert "Your text is kept" in press(page, content="later").text
    assert (drafted(), posted()) == (["later"], [])


def test_a_form_that_is_saved_twice_replaces_its_own_part(composer: Any) -> None:
    page = press(composer, "add", content="first")

    press(page, "save", content="second, half")
    press(page, "save", content="second, whole")

    assert drafted() == ["first", "second, whole"]


def test_the_url_of_a_new_part_opens_it_once_it_is_stored(composer: Any) -> None:
    page = press(composer, "add", content="first")
    press(page, "save", content="second, half")

    reopened = page.client.get(page.redirect_chain[-1][0])

    assert "second, half</textarea>" in reopened.text
    assert reopened["Cache-Control"] == "no-store"
    press(press(reopened, "add", content="second, whole"), content="third")
    assert posted() == ["first", "second, whole", "third"]


def test_a_new_part_that_was_edited_elsewhere_is_not_overwritten(composer: Any) -> None:
    page = press(composer, "add", content="first")
    press(page, "save", content="second")
    press(page.client.get(page.redirect_chain[-1][0]), "save", content="from the phone")

    assert "changed elsewhere" in press(page, content="from the desk").text
    assert drafted() == ["first", "from the desk", "from the phone"]


def test_a_new_part_may_repeat_the_next_one(composer: Any) -> None:
    page = press(press(composer, "add", content="first"), "before-0", content="again")

    press(press(page, "add"), content="again")

    assert posted() == ["first", "again", "again"]


def test_a_part_of_typed_names_is_kept(composer: Any) -> None:
    press(press(composer, "add", content="Thanks to"), content="@bob @carol")
    assert posted() == ["Thanks to", "@bob @carol"]


def test_a_tweet_is_scheduled_in_a_zone_edited_and_posted_early(composer: Any) -> None:
    form = press(composer, "schedule", content="soon")
    assert "The time must be in the future" in press(form, time="2020-01-01T09:00", zone="UTC").text
    assert f"1 July {YEAR}, 09:00 (Europe/Berlin)" in press(form, **TIME).text
    address = f"/drafts/{Draft.objects.get().id}"

    press(form.client.get(address), content="edited")
    assert Draft.objects.get().scheduled_at == datetime(YEAR, 7, 1, 7, tzinfo=UTC)

    assert "a draft again" in press(form, cancel="yes").text
    assert Draft.objects.get().scheduled_at is None
    first, again = (form.client.post(f"{address}/publish")["Location"] for _ in range(2))
    assert (first, posted()) == (again, ["edited"])


@pytest.mark.parametrize(
    ("time", "zone"),
    [
        ("2027-03-28T02:30", "Europe/Berlin"),  # clocks skip it
        ("0001-01-01T00:00", "Asia/Tokyo"),
        ("soon", "UTC"),
        ("2027-01-01T09:00", "Mars/Olympus"),
    ],
)
def test_a_time_that_does_not_exist_is_refused(time: str, zone: str) -> None:
    with pytest.raises(Invalid):
        read_time(time, zone)


def test_a_failure_leads_from_the_notification_to_the_text(
    composer: Any, bob: User, drain: Drain
) -> None:
    client, parent = composer.client, TweetFactory.create(user_id=bob.id)
    press(press(composer, "schedule", content="late", reply=str(parent.id)), **TIME)
    parent.delete()
    make_due()
    post_due_drafts()
    drain()

    assert (
        'href="/drafts">Your scheduled post was not published' in client.get("/notifications").text
    )
    assert "Not posted at its time: the post to answer is" in client.get("/drafts").text
    page = client.get(f"/drafts/{Draft.objects.get().id}")
    assert "no longer a reply" in page.text
    press(page)
    assert posted() == ["late"]


@pytest.mark.parametrize("opened", ["new", "0123456789ab"])
def test_an_autosave_of_an_outdated_part_can_be_opened(
    alice: User, visit: Visit, opened: str
) -> None:
    client = visit(alice)
    client.post("/compose", {"content": "The only part", "do": "save"})
    draft_id = Draft.objects.get().id

    html = client.get(f"/drafts/{draft_id}?part=3&opened={opened}").text

    assert f'data-autosave="{draft_id}-3-{opened}"' in html


@pytest.mark.parametrize("action", ["post", "save"])
@pytest.mark.parametrize(
    ("new_text", "choice"), [("one", ""), ("one, in confidence", ""), ("one", "usual")]
)
def test_an_outdated_page_does_not_widen_the_audience(
    composer: Any, action: str, new_text: str, choice: str
) -> None:
    press(composer, "save", content="one")
    outdated_page = composer.client.get(f"/drafts/{Draft.objects.get().id}")
    press(outdated_page, "save", content=new_text, visibility="followers", key="another tab")

    page = press(outdated_page, action, visibility=choice)

    assert "audience was changed elsewhere" in page.text
    assert (posted(), Draft.objects.get().visibility) == ([], "followers")
    press(page, "post", visibility="public")
    assert {tweet.visibility for tweet in Tweet.objects.all()} == {"public"}


def test_an_outdated_page_may_narrow_the_audience(composer: Any) -> None:
    press(composer, "save", content="one")
    outdated_page = composer.client.get(f"/drafts/{Draft.objects.get().id}")
    press(outdated_page, "save", visibility="unlisted", key="another tab")

    press(outdated_page, "post", visibility="followers")

    assert Tweet.objects.get().visibility == "followers"


def test_an_outdated_page_does_not_restore_a_removed_recipient(
    alice: User, bob: User, carol: User, visit: Visit
) -> None:
    api = Person(alice).client
    message = {"parts": [{"content": "psst"}], "recipient_ids": [str(bob.id), str(carol.id)]}
    id = api.post("/users/me/drafts", message).json()["draft"]["id"]
    outdated_page = visit(alice).get(f"/drafts/{id}")
    api.patch(f"/users/me/drafts/{id}", {"recipient_ids": [str(bob.id)]})

    page = press(outdated_page, "post", visibility="mentioned", to_names="@bob @carol")

    assert "audience was changed elsewhere" in page.text
    assert Draft.objects.get().recipient_ids == [bob.id]
