"""Which tweets get a preview, and how it follows their changes."""

import random
from typing import Any

import pytest
from django.test import Client
from pytest_django import Settings

from accounts import services as accounts
from accounts.models import User
from deploy.local.conditions import wait_until
from media import handlers as media_handlers
from media.models import NO_OWNER, LinkPreview, LinkUse
from notifications.models import Notification
from tests.support.deliveries import Backlog
from tests.support.features.drafts import body_of, make_due, save, schedule
from tests.support.features.link_previews import TITLE, LinkedSite, card_of, page
from tests.support.features.moderation import CaseAdminClient, make_moderator
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads, make_image
from tests.support.samples.archives import import_file, x_file, x_tweet
from tests.unit.web.conftest import Visit
from tweets import handlers as tweet_handlers
from tweets.models import Tweet, TweetVersion
from tweets.services.scheduling import post_due_drafts
from tweets.text.links import find_links


@pytest.mark.parametrize(
    ("content", "link"),
    [
        ("no link", None),
        ("(https://example.org/a), https://example.net", "https://example.org/a"),
        ("see example.org/a.", "http://example.org/a"),
        ("https://example.com/t/1 https://example.org", "https://example.org"),
        ("EXAMPLE.com/t/1 http://example.com:80/", None),
        ("https://example.com:8443/", "https://example.com:8443/"),
        ("https://example.org:99999/", None),
        pytest.param(f"https://example.org/{'a' * 2000}", None, id="too long"),
    ],
)
def test_the_first_link_to_another_site_is_chosen(
    settings: Settings, content: str, link: str | None
) -> None:
    settings.SITE_URL = "https://example.com"

    assert next(iter(find_links(Tweet(content=content))), None) == link


@pytest.mark.parametrize(
    "kind", ["unlisted", "followers", "mentioned", "picture", "poll", "quote", "own site"]
)
def test_only_plain_tweets_for_everyone_cause_a_request(
    linked_site: LinkedSite, author: Person, reader: Person, settings: Settings, kind: str
) -> None:
    options: dict[str, Any] = {
        "picture": {"media_ids": [str(make_image(author.id).id)]},
        "poll": {"poll": {"options": ["yes", "no"]}},
        "quote": {"quote_of": str(reader.post())},
        "own site": {},
    }.get(kind, {"visibility": kind})
    if kind == "own site":
        settings.SITE_URL = linked_site.site.url

    tweet_id = author.post(f"@bob {linked_site.url}", **options)
    linked_site.fetch()
    author.edit(tweet_id, f"@bob {linked_site.url}/2")
    linked_site.fetch()

    assert linked_site.requested == (["/page", "/page/2"] if kind == "unlisted" else [])
    assert bool(card_of(tweet_id, author)) is (kind == "unlisted")


@pytest.mark.core
def test_a_locked_account_gets_one_only_for_a_public_tweet(
    linked_site: LinkedSite, author: Person
) -> None:
    assert author.client.patch("/users/me", {"locked": True}).status_code == 200

    linked_site.post(author, f"{linked_site.url}/private")
    public_id = linked_site.post(author, visibility="public")

    assert linked_site.requested == ["/page"]
    assert card_of(public_id, author)


def test_drafts_and_imports_cause_no_request(
    linked_site: LinkedSite, author: Person, alice: User
) -> None:
    save(author.client, linked_site.url)
    import_file(alice, x_file(x_tweet(1, linked_site.url)))
    linked_site.fetch()
    author.edit(Tweet.objects.get().id, f"{linked_site.url}/2")
    linked_site.fetch()

    assert linked_site.requested == []


def test_a_scheduled_tweet_gets_one_at_its_time(linked_site: LinkedSite, author: Person) -> None:
    schedule(author.client, linked_site.url)
    linked_site.fetch()
    assert linked_site.requested == []

    make_due()
    post_due_drafts()
    linked_site.fetch()

    assert card_of(Tweet.objects.get().id, author)["title"] == TITLE


def test_later_posts_of_a_thread_get_one(linked_site: LinkedSite, author: Person) -> None:
    body = body_of("one", f"two {linked_site.url}", f"three {linked_site.url}/3")
    posts = author.client.post("/threads", body).json()["tweets"]
    linked_site.fetch()

    assert [bool(card_of(post["id"], author)) for post in posts] == [False, True, True]


@pytest.mark.core
def test_it_reaches_cached_feeds_and_is_no_edit(
    linked_site: LinkedSite, author: Person, reader: Person, carol: User
) -> None:
    reposter = Person(carol)
    reader.follow(reposter)
    tweet_id = author.post(f"@bob {linked_site.url}")
    reposter.repost(tweet_id)
    linked_site.drain()
    before = [person.feed()["tweets"][0] for person in (author, reader, reader)]
    notifications = list(Notification.objects.values())

    linked_site.fetch()

    card = card_of(tweet_id, author)
    assert (before[0]["link_preview"], card["title"]) == (None, TITLE)
    after = [person.feed()["tweets"][0] for person in (author, reader, reader)]
    assert after == [tweet | {"link_preview": card} for tweet in before]
    assert not TweetVersion.objects.exists()
    assert list(Notification.objects.values()) == notifications


def test_an_edit_that_keeps_the_link_keeps_the_card(
    linked_site: LinkedSite, author: Person
) -> None:
    tweet_id = linked_site.post(author)

    author.edit(tweet_id, f"{linked_site.url} is good")

    assert card_of(tweet_id, author)["title"] == TITLE


def test_an_edit_adds_replaces_and_removes_the_card(
    linked_site: LinkedSite, author: Person
) -> None:
    def edit(content: str) -> str | None:
        author.edit(tweet_id, content)
        assert Tweet.objects.get().link_preview == ""
        linked_site.fetch()
        return (card_of(tweet_id, author) or {}).get("title")

    tweet_id = author.post("soon")
    other = linked_site.serve(page("Other"), "/other")

    assert [edit(linked_site.url), edit(other), edit("no link")] == [TITLE, "Other", None]
    assert not LinkUse.objects.exists()


def test_a_picture_takes_the_place_of_the_card_until_an_edit_removes_it(
    linked_site: LinkedSite, author: Person
) -> None:
    def edit(*media_ids: str) -> str | None:
        author.edit(tweet_id, linked_site.url, media_ids=media_ids)
        linked_site.fetch()
        return (card_of(tweet_id, author) or {}).get("title")

    tweet_id = linked_site.post(author, linked_site.url)

    assert [edit(str(make_image(author.id).id)), edit()] == [None, TITLE]


def test_an_edit_that_is_undone_at_once_keeps_the_card(
    linked_site: LinkedSite, author: Person
) -> None:
    tweet_id = linked_site.post(author)

    author.edit(tweet_id, "no link")
    author.edit(tweet_id, linked_site.url)
    linked_site.fetch()

    assert card_of(tweet_id, author)["title"] == TITLE


@pytest.mark.parametrize("change", ["edit", "removal", "deletion"])
def test_a_late_preview_is_not_stored(linked_site: LinkedSite, author: Person, change: str) -> None:
    tweet_id = author.post(linked_site.url)
    linked_site.drain()
    wait_until(lambda: linked_site.fetcher.run() or linked_site.fetcher.is_idle)

    if change == "edit":
        author.edit(tweet_id, f"{linked_site.url}/other")
    else:
        author.client.delete(f"/tweet/{tweet_id}{'/link-preview' * (change == 'removal')}")
    linked_site.drain()

    assert LinkPreview.objects.filter(title=TITLE).exists()
    assert not Tweet.objects.exclude(link_preview="").exists()


def test_events_may_come_twice_and_in_any_order(linked_site: LinkedSite, author: Person) -> None:
    urls = [linked_site.serve(page(title), f"/{title}") for title in ("first", "second")]
    for url in urls:
        linked_site.post(author, url)
    backlog, chance = Backlog(media_handlers.WORKER, tweet_handlers.WORKER), random.Random(1)

    tweet_id = author.post(urls[0])
    for content in (urls[1], "no link", urls[0], urls[1]):
        backlog.handle_some(chance)
        author.edit(tweet_id, content)
    backlog.handle_all(chance)

    assert card_of(tweet_id, author)["title"] == "second"
    assert LinkUse.objects.get(id=tweet_id).url == urls[1]


@pytest.mark.parametrize("way", ["API", "page", "moderator"])
def test_a_removed_card_does_not_come_back(
    linked_site: LinkedSite, author: Person, alice: User, visit: Visit, way: str
) -> None:
    tweet_id, other_id = linked_site.post(author), linked_site.post(author)
    assert card_of(tweet_id, author)

    if way == "API":
        response = author.client.delete(f"/tweet/{tweet_id}/link-preview")
        assert response.json()["tweet"]["link_preview"] is None
    elif way == "page":
        visit(alice).post(f"/t/{tweet_id}/remove_link_preview")
    else:
        desk = CaseAdminClient(make_moderator("mod"), alice.id)
        desk.select("tweets/tweet", "remove_link_previews", tweet_id)
    linked_site.drain()
    assert (card_of(tweet_id, author), LinkUse.objects.get().id) == (None, other_id)
    assert not TweetVersion.objects.exists()

    author.edit(tweet_id, f"{linked_site.url}/other")
    linked_site.fetch()
    assert (card_of(tweet_id, author), linked_site.requested) == (None, ["/page"])
    assert card_of(other_id, author)


def test_others_cannot_remove_a_card(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    tweet_id = linked_site.post(author)
    reader.repost(tweet_id)
    repost_id = Tweet.objects.get(user_id=reader.id).id

    responses = [reader.client.delete(f"/tweet/{id}/link-preview") for id in (tweet_id, repost_id)]

    assert [response.status_code for response in responses] == [403, 404]
    assert card_of(tweet_id, author)


@pytest.mark.parametrize("way", ["author", "moderator", "account"])
def test_a_deletion_leaves_the_same_card_of_others(
    linked_site: LinkedSite, author: Person, reader: Person, way: str
) -> None:
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    other_id = linked_site.post(reader)

    if way == "author":
        author.delete(tweet_id)
    elif way == "moderator":
        CaseAdminClient(make_moderator("mod"), author.id).act("remove", tweet_id)
    else:
        accounts.delete_user(user_id=author.id)
    linked_site.drain()

    assert LinkUse.objects.get().id == other_id
    assert loads(card_of(other_id, reader)["image_url"])
    assert LinkPreview.objects.get().user_id == (NO_OWNER if way == "account" else author.id)


def test_a_suspension_hides_only_the_cards_of_that_account(
    linked_site: LinkedSite, author: Person, reader: Person
) -> None:
    tweet_id = linked_site.post(author, linked_site.serve_with_image())
    other_id = linked_site.post(reader)

    accounts.suspend(user_id=author.id)
    linked_site.drain()
    assert TITLE not in Client().get(f"/t/{tweet_id}", follow=True).text
    assert loads(card_of(other_id, reader)["image_url"])

    accounts.restore(user_id=author.id)
    linked_site.drain()
    assert TITLE in Client().get(f"/t/{tweet_id}", follow=True).text


def test_nothing_is_fetched_while_previews_are_off(
    linked_site: LinkedSite, author: Person, settings: Settings
) -> None:
    earlier_id = linked_site.post(author)
    author.post(f"{linked_site.url}/waiting")
    linked_site.drain()

    settings.LINK_PREVIEWS = False
    assert linked_site.preview(author, f"{linked_site.url}/new") is None
    assert card_of(earlier_id, author)
    author.edit(earlier_id, f"{linked_site.url}/edited")
    linked_site.fetch()

    assert (card_of(earlier_id, author), linked_site.requested) == (None, ["/page"])
    assert LinkPreview.objects.count() == 2
