"""An author declines a preview, or looks at it, before posting."""

from typing import Any

import pytest
from pytest_django import Settings

from accounts.models import User
from media.models import LinkPreview
from media.services.links import MAX_FETCHES_PER_HOUR
from tests.support.features.drafts import later, make_due
from tests.support.features.link_previews import TITLE, LinkedSite, card_of
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads
from tests.support.servers.loopback_sites import respond
from tests.unit.link_previews.test_upkeep import add_failures, prune_after
from tests.unit.web.conftest import Visit
from tweets.models import Draft, Tweet
from tweets.services.scheduling import post_due_drafts

CHECKBOX = 'type="checkbox" name="without_preview"'


def ask(author: Person, content: str) -> Any:
    return author.client.post("/media/link-previews", {"content": content})


@pytest.mark.parametrize("way", ["post", "reply", "thread", "draft", "schedule", "page"])
def test_a_declined_link_is_never_requested(
    linked_site: LinkedSite, author: Person, alice: User, visit: Visit, way: str
) -> None:
    declined = {"content": linked_site.url, "without_preview": True}
    thread = {"parts": [{"content": "one"}, declined]}
    if way == "post":
        author.client.post("/tweet", declined)
    elif way == "reply":
        author.client.post(f"/tweet/{author.post()}/reply", declined)
    elif way == "thread":
        author.client.post("/threads", thread)
    elif way == "draft":
        draft = author.client.post("/users/me/drafts", thread).json()["draft"]
        author.client.post(f"/users/me/drafts/{draft['id']}/publish")
    elif way == "schedule":
        author.client.post("/users/me/scheduled", thread | {"scheduled_at": later(days=1)})
        make_due()
        post_due_drafts()
    else:
        visit(alice).post("/compose", declined | {"without_preview": "on"})
    linked_site.fetch()

    tweet_id = Tweet.objects.get(content=linked_site.url).id
    author.edit(tweet_id, f"{linked_site.url}/edited")
    linked_site.fetch()

    assert (card_of(tweet_id, author), linked_site.requested) == (None, [])
    assert linked_site.preview(author)


@pytest.mark.parametrize("way", ["API", "page"])
@pytest.mark.parametrize("earlier", ["no link", "{}"])
def test_an_edit_declines_the_preview(
    linked_site: LinkedSite, author: Person, alice: User, visit: Visit, way: str, earlier: str
) -> None:
    tweet_id = author.post(earlier.format(linked_site.url))
    linked_site.fetch()
    body = {"content": f"{linked_site.url} {linked_site.url}/new", "without_preview": True}

    if way == "API":
        author.client.patch(f"/tweet/{tweet_id}", body)
    else:
        assert CHECKBOX in visit(alice).get(f"/@alice/{tweet_id}/edit").text
        visit(alice).post(f"/@alice/{tweet_id}/edit", body)
    linked_site.fetch()

    assert Tweet.objects.get().content == body["content"]
    assert card_of(tweet_id, author) is None
    assert "/page/new" not in linked_site.requested


@pytest.mark.parametrize("way", ["declined", "removed"])
def test_the_edit_form_tells_only_the_author_that_no_preview_comes(
    linked_site: LinkedSite, author: Person, alice: User, bob: User, visit: Visit, way: str
) -> None:
    tweet_id = author.post(linked_site.url, without_preview=way == "declined")
    if way == "removed":
        visit(alice).post(f"/t/{tweet_id}/remove_link_preview")

    own, other = (visit(user).get(f"/@alice/{tweet_id}/edit").text for user in (alice, bob))

    assert "declined or removed" in own
    assert CHECKBOX not in own
    assert "declined or removed" not in other


@pytest.mark.parametrize(
    ("is_on", "field"),
    [(True, f"{CHECKBOX} checked"), (False, 'type="hidden" name="without_preview"')],
)
def test_the_form_of_a_draft_keeps_the_choice(
    alice: User, visit: Visit, settings: Settings, is_on: bool, field: str
) -> None:
    settings.LINK_PREVIEWS = is_on
    form = {"content": "example.org", "without_preview": "on", "do": "save"}
    visit(alice).post("/compose", form)

    assert field in visit(alice).get(f"/drafts/{Draft.objects.get().id}").text


def test_the_pages_offer_it_only_where_a_tweet_can_get_a_preview(
    author: Person, alice: User, visit: Visit, settings: Settings
) -> None:
    public_id, private_id = author.post(), author.post(visibility="followers")
    possible = ["/compose", f"/@alice/{public_id}/edit"]
    others = [f"/compose?quote={public_id}", f"/@alice/{private_id}/edit"]

    def offering() -> list[str]:
        return [path for path in possible + others if CHECKBOX in visit(alice).get(path).text]

    assert offering() == []
    settings.LINK_PREVIEWS = True
    assert offering() == possible


def test_the_tweet_gets_the_preview_that_its_author_saw(
    linked_site: LinkedSite, author: Person
) -> None:
    content = f"look {linked_site.serve_with_image()}"
    waiting = ask(author, content)
    assert (waiting.status_code, waiting.json()) == (
        202,
        {"state": "waiting", "link_preview": None},
    )

    linked_site.fetch()
    ready = ask(author, content).json()

    assert (ready["state"], ready["link_preview"]["title"]) == ("ready", TITLE)
    assert linked_site.preview(author) == ready["link_preview"]
    assert linked_site.requested == ["/page", "/picture"]


def test_it_goes_on_to_the_next_link(linked_site: LinkedSite, author: Person) -> None:
    content = f"{linked_site.serve(respond(404), '/gone')} {linked_site.url}"
    for _ in range(2):
        assert ask(author, content).json()["state"] == "waiting"
        linked_site.fetch()

    assert ask(author, content).json()["link_preview"]["url"] == linked_site.url


@pytest.mark.parametrize("reason", ["no link", "own site", "off"])
def test_nothing_is_queued_for_a_text_that_gets_no_preview(
    linked_site: LinkedSite, author: Person, settings: Settings, reason: str
) -> None:
    settings.LINK_PREVIEWS = reason != "off"
    settings.SITE_URL = linked_site.site.url if reason == "own site" else ""

    response = ask(author, "hello" if reason == "no link" else linked_site.url)

    assert response.json() == {"state": "none", "link_preview": None}
    assert not LinkPreview.objects.exists()


def test_it_shares_the_hourly_limit_with_tweets(linked_site: LinkedSite, author: Person) -> None:
    add_failures(MAX_FETCHES_PER_HOUR - 1, author.id)

    assert [ask(author, linked_site.url).status_code for _ in range(2)] == [202, 202]
    assert ask(author, f"{linked_site.url}/2").status_code == 429
    assert linked_site.preview(author, f"{linked_site.url}/3") is None


def test_a_preview_that_nobody_posts_is_pruned(linked_site: LinkedSite, author: Person) -> None:
    url = linked_site.serve_with_image()
    ask(author, url)
    linked_site.fetch()
    image_url = ask(author, url).json()["link_preview"]["image_url"]
    assert loads(image_url)

    prune_after(days=7)

    assert (loads(image_url), LinkPreview.objects.count()) == (False, 0)
