"""Reports, removals and suspensions that concern link previews."""

import re

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import User
from media.models import LinkBan, LinkUse, Media
from media.services.link_images import complete_uses
from moderation.models import Action, LogEntry
from notifications.models import Notification
from tests.support.features.link_previews import TITLE, LinkedSite, card_of, redirect
from tests.support.features.moderation import (
    CaseAdminClient,
    actions_against,
    make_moderator,
    report,
)
from tests.support.features.timelines import Person
from tests.support.features.uploads import loads
from tests.unit.link_previews.test_composing import ask
from tests.unit.link_previews.test_upkeep import prune_after
from tests.unit.web.conftest import Visit
from upkeep.auditing import moderation as auditing

SUMMARY = "Sleep from Vienna to Rome"


@pytest.fixture
def desk(author: Person) -> CaseAdminClient:
    return CaseAdminClient(make_moderator("mod"), author.id)


@pytest.fixture
def tweet_id(linked_site: LinkedSite, author: Person) -> int:
    return linked_site.post(author, linked_site.serve_with_image(description=SUMMARY))


def load_pictures(desk: CaseAdminClient) -> list[int]:
    urls = re.findall(r'<img class="preview" src="([^"]+)"', desk.read())
    return [desk.client.get(url).status_code for url in urls]


def test_a_report_keeps_the_picture_and_the_description(
    linked_site: LinkedSite, author: Person, reader: Person, desk: CaseAdminClient, tweet_id: int
) -> None:
    assert load_pictures(desk) == [200]
    report(reader, author, tweet_id)

    author.client.delete(f"/tweet/{tweet_id}/link-preview")
    linked_site.drain()
    prune_after(days=8)

    assert SUMMARY in desk.read()
    assert load_pictures(desk) == [200]


def test_the_copied_context_has_the_description(
    author: Person, reader: Person, tweet_id: int
) -> None:
    report(author, reader, reader.post("look", quote_of=str(tweet_id)))

    assert SUMMARY in CaseAdminClient(make_moderator("mod"), reader.id).read()


@pytest.mark.parametrize("way", ["case", "list"])
def test_the_removal_of_a_tweet_names_its_preview_and_leaves_the_shared_picture(
    linked_site: LinkedSite,
    author: Person,
    reader: Person,
    desk: CaseAdminClient,
    tweet_id: int,
    way: str,
) -> None:
    other_id = linked_site.post(reader)
    report(reader, author, tweet_id)

    if way == "case":
        desk.act("remove", tweet_id)
    else:
        desk.select("tweets/tweet", "delete_selected", tweet_id)
    linked_site.drain()

    assert SUMMARY in actions_against(author)[0]["removed_tweets"][0]["text"]
    assert loads(card_of(other_id, reader)["image_url"])


@pytest.mark.parametrize("way", ["case", "list"])
def test_a_removal_is_logged_and_told_and_holds_for_new_tweets(
    linked_site: LinkedSite,
    author: Person,
    reader: Person,
    alice: User,
    visit: Visit,
    desk: CaseAdminClient,
    tweet_id: int,
    way: str,
) -> None:
    edited_id = author.post("soon")
    if way == "case":
        desk.act("remove_preview", tweet_id, edited_id)
    else:
        desk.select("tweets/tweet", "remove_link_previews", tweet_id, edited_id)
    linked_site.drain()

    [action] = actions_against(author)
    assert (action["kind"], action["tweet_ids"]) == ("remove_preview", [str(tweet_id)])
    assert LogEntry.objects.get().step == "remove_preview"
    assert Notification.objects.filter(kind="moderation").count() == 1
    assert SUMMARY in visit(alice).get("/settings/moderation").text

    author.edit(edited_id, linked_site.url)
    new_id = linked_site.post(reader, f"{linked_site.url}#again")
    assert [card_of(id, author) for id in (tweet_id, edited_id, new_id)] == [None] * 3
    assert ask(author, linked_site.url).json()["state"] == "none"
    assert linked_site.requested == ["/page", "/picture"]

    desk.undo(int(action["id"]))
    assert linked_site.preview(author)["title"] == TITLE


def test_a_ban_covers_the_url_that_the_card_opened_and_all_redirects_to_it(
    linked_site: LinkedSite, author: Person, desk: CaseAdminClient
) -> None:
    for path in ("/one", "/two", "/known"):
        linked_site.serve(redirect(linked_site.url), path)
    shortener = f"http://localhost:{linked_site.site.server_port}"
    assert linked_site.preview(author, f"{shortener}/known")
    desk.act("remove_preview", linked_site.post(author, f"{shortener}/one"))

    assert linked_site.preview(author) is None
    assert linked_site.preview(author, f"{shortener}/two") is None
    assert linked_site.preview(author, f"{shortener}/known") is None
    assert ask(author, f"{shortener}/known").json()["state"] == "none"


@pytest.mark.parametrize("is_undone", [False, True])
def test_the_audit_repairs_a_ban_that_differs_from_its_action(
    desk: CaseAdminClient, tweet_id: int, is_undone: bool
) -> None:
    desk.act("remove_preview", tweet_id)
    if is_undone:
        Action.objects.update(undone_at=timezone.now())
    else:
        LinkBan.objects.all().delete()

    auditing.repair([finding for checked in auditing.find() for finding in checked.findings])

    assert LinkBan.objects.get().is_lifted is is_undone


def test_the_reported_link_is_banned_although_the_author_has_replaced_it(
    linked_site: LinkedSite, author: Person, reader: Person, desk: CaseAdminClient, tweet_id: int
) -> None:
    report(reader, author, tweet_id)
    author.edit(tweet_id, harmless := f"{linked_site.url}/harmless")
    linked_site.fetch()

    desk.act("remove_preview", tweet_id)

    assert linked_site.preview(author) is None
    assert linked_site.preview(reader, harmless)


def test_a_removal_needs_a_tweet_with_a_preview(author: Person, desk: CaseAdminClient) -> None:
    response = desk.send("remove_preview", author.post())

    assert "None of these posts has a link preview" in response.text
    assert not Action.objects.exists()


def test_an_authors_removal_concerns_only_that_tweet(
    linked_site: LinkedSite, author: Person, tweet_id: int
) -> None:
    author.client.delete(f"/tweet/{tweet_id}/link-preview")

    assert linked_site.preview(author)


def test_a_picture_is_served_while_a_tweet_of_an_active_user_has_it(
    linked_site: LinkedSite, author: Person, reader: Person, tweet_id: int
) -> None:
    image_url = card_of(tweet_id, author)["image_url"]

    def is_served() -> bool:
        linked_site.drain()
        return loads(image_url)

    accounts.suspend(user_id=author.id)
    assert not is_served()
    other_id = linked_site.post(reader)
    assert is_served()
    reader.delete(other_id)
    assert not is_served()
    accounts.restore(user_id=author.id)
    assert is_served()


def test_a_picture_that_arrives_after_the_suspension_is_hidden(
    linked_site: LinkedSite, author: Person
) -> None:
    author.post(linked_site.serve_with_image())
    linked_site.drain()

    accounts.suspend(user_id=author.id)
    linked_site.fetch()

    assert Media.objects.get().is_hidden


def test_a_suspension_removes_a_picture_that_was_only_looked_at(
    linked_site: LinkedSite, author: Person
) -> None:
    ask(author, linked_site.serve_with_image())
    linked_site.fetch()
    image_url = ask(author, linked_site.url).json()["link_preview"]["image_url"]

    accounts.suspend(user_id=author.id)
    linked_site.drain()

    assert not loads(image_url)


def test_the_worker_completes_the_uses_that_an_earlier_release_stored(
    linked_site: LinkedSite, author: Person, tweet_id: int
) -> None:
    image_url = card_of(tweet_id, author)["image_url"]
    LinkUse.objects.update(user_id=None)
    accounts.suspend(user_id=author.id)
    linked_site.drain()

    complete_uses()

    assert not loads(image_url)
