"""Shared rows, limits, pruning, the audit, the doctor and the demo."""

from collections.abc import Callable
from datetime import timedelta
from threading import Event

import pytest
from django.core.management import CommandError, call_command
from django.db.models import F
from django.utils import timezone
from pytest_django import Settings
from rest_framework.test import APIClient

from media import files
from media.models import LinkPreview, LinkUse, Media
from media.services.links import MAX_FETCHES_PER_HOUR, prune_previews
from media.services.pruning import prune_media
from messaging import draining
from messaging.pairing import storage
from tests.support.features.audit import differences
from tests.support.features.link_previews import TITLE, LinkedSite, card_of, image_route, page
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads, stored_keys
from tests.support.servers.loopback_sites import respond
from tweets.models import Tweet
from upkeep.doctor.outgoing import check_link_previews


def let_pass(**delta: float) -> None:
    passed = timedelta(**delta)
    LinkPreview.objects.update(
        **{name: F(name) - passed for name in ("asked_at", "due_at", "released_at")}
    )
    Media.objects.update(unused_since=F("unused_since") - passed)


def add_failures(count: int, user_id: int) -> None:
    now = timezone.now()
    LinkPreview.objects.bulk_create(
        LinkPreview(user_id=user_id, asked_at=now) for _ in range(count)
    )


def test_tweets_with_one_url_share_a_request(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    urls = [linked_site.url, f"{linked_site.url}#top", f"{linked_site.url}#end"]
    ids = [author.post(urls[0]), linked_site.post(reader, urls[1])]
    ids.append(linked_site.post(reader, urls[2]))

    assert [card_of(id, author)["url"] for id in ids] == urls
    assert (linked_site.requested, LinkPreview.objects.count()) == (["/page"], 1)


def test_a_preview_is_fresh_for_a_week(linked_site: LinkedSite, author: Person) -> None:
    ids = [linked_site.post(author)]
    linked_site.serve(page("Newer"))

    let_pass(days=6)
    ids.append(linked_site.post(author))
    let_pass(days=1)
    ids.append(linked_site.post(author))

    assert [card_of(id, author)["title"] for id in ids] == [TITLE, TITLE, "Newer"]


def test_a_failure_is_remembered_for_an_hour(linked_site: LinkedSite, author: Person) -> None:
    linked_site.post(author, linked_site.serve(respond(503)))
    linked_site.serve(page())

    let_pass(minutes=59)
    assert linked_site.preview(author) is None
    let_pass(minutes=1)
    assert linked_site.preview(author)


def test_a_person_causes_sixty_fetches_an_hour(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    add_failures(MAX_FETCHES_PER_HOUR - 1, author.id)
    other = f"{linked_site.url}/other"

    assert linked_site.preview(author)
    assert linked_site.preview(author, other) is None
    assert linked_site.preview(reader, other)
    assert linked_site.preview(author, other)  # it needs no fetch now
    let_pass(hours=1)
    assert linked_site.preview(author, f"{other}/later")
    assert linked_site.requested == ["/page", "/page/other", "/page/other/later"]


def prune_after(**delta: float) -> None:
    storage.adopt()
    let_pass(**delta)
    prune_previews()
    prune_media()


def test_the_picture_goes_with_its_last_tweet_and_the_row_a_week_later(
    linked_site: LinkedSite, author: Person
) -> None:
    url = linked_site.serve_with_image()
    first_id, second_id = (linked_site.post(author, url) for _ in range(2))
    image_url = card_of(first_id, author)["image_url"]
    author.delete(first_id)
    linked_site.drain()
    prune_after(days=30)
    assert loads(image_url)

    author.delete(second_id)
    linked_site.drain()

    assert not loads(image_url)
    prune_after(days=7)
    assert (LinkPreview.objects.count(), Media.objects.count(), stored_keys()) == (0, 0, set())


@pytest.mark.parametrize("path", ["", "/link-preview"])
def test_a_link_that_is_taken_back_in_time_is_not_requested(
    linked_site: LinkedSite, author: Person, path: str
) -> None:
    tweet_id = author.post(linked_site.url)
    linked_site.drain()

    author.client.delete(f"/tweet/{tweet_id}{path}")
    linked_site.fetch()

    assert linked_site.requested == []
    assert linked_site.preview(author)


def test_a_failure_is_pruned_too(linked_site: LinkedSite, author: Person) -> None:
    author.delete(linked_site.post(author, linked_site.serve(respond(404))))
    linked_site.drain()

    prune_after(days=7)

    assert not LinkPreview.objects.exists()


def test_a_picture_whose_preview_was_never_stored_is_pruned(
    linked_site: LinkedSite, author: Person
) -> None:
    author.post(linked_site.serve_with_image())
    linked_site.drain()
    taken_over = Event()
    linked_site.serve(lambda exchange: taken_over.wait(10) and image_route()(exchange), "/picture")
    linked_site.fetcher.run()
    LinkPreview.objects.update(attempts=F("attempts") + 1)
    taken_over.set()
    linked_site.fetch()
    assert (LinkPreview.objects.get().picture_id, Media.objects.count()) == (None, 1)

    prune_after(days=1)
    prune_media()

    assert stored_keys() == set()


@pytest.fixture
def _no_messages_in_progress(db: None, monkeypatch: pytest.MonkeyPatch) -> None:
    """No worker runs beside the audit, so it does not wait for one."""
    monkeypatch.setattr(draining, "HANDLING_SECONDS", 0.0)
    storage.adopt()


def audit(**options: bool) -> None:
    call_command("audit", wait=0, only=["media", "link_previews"], **options)


@pytest.mark.usefixtures("_no_messages_in_progress")
@pytest.mark.parametrize(
    ("damage", "problem", "has_card"),
    [
        (lambda: Tweet.objects.update(link_preview=""), "has a wrong copy", True),
        (lambda: LinkPreview.objects.update(title="Other"), "has a wrong copy", True),
        (lambda: LinkUse.objects.all().delete(), "has a wrong copy", True),
        (lambda: Tweet.objects.update(content="no link"), "no longer has the link", False),
        (lambda: Tweet.objects.all().delete(), "no longer has the link", False),
        (lambda: LinkUse.objects.update(is_hidden=True), "differs from its author's", True),
    ],
    ids=["lost copy", "outdated copy", "lost use", "lost edit", "lost deletion", "lost restoring"],
)
def test_the_audit_finds_and_repairs(
    linked_site: LinkedSite,
    author: Person,
    capsys: pytest.CaptureFixture[str],
    damage: Callable[[], object],
    problem: str,
    has_card: bool,
) -> None:
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    damage()

    with pytest.raises(CommandError, match="1 differences"):
        audit()
    [line] = differences(capsys)
    assert line.startswith(f"link_previews: tweet {tweet_id} {problem}")

    audit(repair=True)
    linked_site.drain()
    audit()
    assert Tweet.objects.exclude(link_preview="").exists() is has_card


@pytest.mark.usefixtures("_no_messages_in_progress")
def test_the_audit_repairs_a_card_whose_files_are_lost(
    linked_site: LinkedSite, author: Person
) -> None:
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    files.delete(Media.objects.get().storage_keys)

    audit(repair=True, allow_mass_deletion=True)
    linked_site.drain()

    card = card_of(tweet_id, author)
    assert (card["title"], card["image_url"]) == (TITLE, None)
    audit()


def diagnose() -> list[tuple[str, bool]]:
    return [(finding.text, finding.is_problem) for finding in check_link_previews()]


def test_the_doctor_sees_a_stopped_worker(linked_site: LinkedSite, author: Person) -> None:
    author.post(linked_site.url)
    linked_site.drain()
    assert diagnose() == [("are on", False)]

    let_pass(minutes=5)

    assert diagnose()[1:] == [("1 have been due for over five minutes", True)]


def test_the_doctor_warns_if_every_fetch_fails(
    linked_site: LinkedSite, author: Person, settings: Settings
) -> None:
    linked_site.post(author)
    add_failures(19, author.id)
    assert diagnose()[1:] == []

    add_failures(1, author.id)
    assert diagnose()[1:] == [("the last 20 links got none", False)]

    settings.LINK_PREVIEWS = False
    assert diagnose() == [("are off", False)]


@pytest.mark.slow
@pytest.mark.usefixtures("_no_messages_in_progress")
def test_the_demo_has_cards_and_nothing_to_fetch(linked_site: LinkedSite, api: APIClient) -> None:
    call_command("seed_demo", verbosity=0)
    linked_site.drain()

    shown = [api.get(f"/tweet/{use.id}").json()["tweet"] for use in LinkUse.objects.all()]
    assert [tweet["link_preview"]["url"] in tweet["content"] for tweet in shown] == [True] * 3
    image_urls = filter(None, (tweet["link_preview"]["image_url"] for tweet in shown))
    assert [loads(url) for url in image_urls] == [True] * 2
    assert not LinkPreview.objects.exclude(due_at=None).exists()
    audit()
