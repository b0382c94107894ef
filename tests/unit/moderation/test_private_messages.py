"""The admin shows an unreported direct message only to a superuser who gives a reason."""

import html
import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Any

import pytest
from django.contrib import admin
from django.contrib.admin.models import DELETION
from django.contrib.admin.models import LogEntry as AdminEntry
from django.test import Client

from accounts import services as accounts
from accounts.models import User
from media.models import Media
from media.services import claims
from moderation.admin.log_details import describe
from moderation.models import LogEntry
from tests.support.factories import TweetFactory, UserFactory
from tests.support.features.moderation import QUEUE, CaseAdminClient, actions_against, report
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tweets.models import Tweet
from tweets.selectors.own_data import OWN_DATA

SECRET = "hush"
TEXTS = [f"{SECRET} {what}" for what in ("first", "edited", "warning", "alt", "yes", "question")]
REASON = {"reason": "Court order 12"}


@pytest.fixture
def root(db: None) -> User:
    return UserFactory.create(username="root", is_staff=True, is_superuser=True)


@pytest.fixture
def picture(author: Person, reporter: Person) -> Media:
    """Of an edited and liked message from alice to bob. A poll needs a second message."""
    picture = make_image(author.id, alt="hush alt")
    options = {"visibility": "mentioned", "content_warning": "hush warning"}
    message = author.post("@bob hush first", media_ids=[str(picture.id)], **options)
    author.edit(message, "@bob hush edited")
    reporter.like(message)
    author.post("@bob hush question", poll={"options": ["hush yes", "no"]}, **options)
    return picture


def crawl(client: Client) -> Iterator[tuple[str, Any]]:
    """Every list, and every page of every row, also of the rows that their list leaves out."""
    yield "/admin/", client.get("/admin/")
    for model in admin.site._registry:
        listed = f"/admin/{model._meta.app_label}/{model._meta.model_name}/"
        response = client.get(listed)
        yield listed, response
        if response.status_code == 403:
            continue
        ids = list(model._default_manager.values_list("pk", flat=True))
        own_pages = {Media: ["file", "reported"]}.get(model, [])
        for id in ids:
            for page in ("change", "history", "delete", *own_pages):
                yield f"{listed}{id}/{page}/", client.get(f"{listed}{id}/{page}/", follow=True)
        for term in ("@alice", "hush", *ids[:1]):
            yield f"{listed}?q={term}", client.get(listed, {"q": term})
        selection = {"action": "delete_selected", "_selected_action": ids}
        yield f"{listed} confirmation", client.post(listed, selection)


def test_no_page_shows_an_unreported_message(
    picture: Media, author: Person, reporter: Person, mona: User, root: User, drain: Drain
) -> None:
    make_image(author.id, alt="hush alt")  # media does not know its message yet
    report(reporter, author, author.post("in public"))
    claims.confirm_claims()
    drain()

    for staff in (mona, root):
        # an earlier version recorded the text of a message that staff deleted
        deleted = [TweetFactory.build(user_id=author.id, content="hush deleted")]
        AdminEntry.objects.log_actions(staff.id, deleted, DELETION)
        desk = CaseAdminClient(staff, author.id)
        asking = desk.client.get(f"{QUEUE}{author.id}/messages/", REASON)
        pages = dict(crawl(desk.client)) | {"asking": asking}

        assert not [path for path, page in pages.items() if page.streaming]
        assert not [path for path, page in pages.items() if re.search("hush [a-z]", page.text)]
        assert not [path for path, page in pages.items() if "/media/files/" in page.text]
        assert not pages["/admin/tweets/tweet/?q=hush"].context["cl"].result_list
        assert "in public" in pages["/admin/tweets/tweet/"].text
        assert "in public" in pages[desk.url].text


def test_a_superuser_opens_messages_with_a_reason_which_is_logged(
    picture: Media, author: Person, root: User, mona: User, drain: Drain
) -> None:
    desk, address = CaseAdminClient(root, author.id), f"{QUEUE}{author.id}/messages/"
    assert address in desk.read()
    for form in ({}, {"reason": " "}, {"reason": "x" * 1001}, REASON | {"since": "soon"}):
        refused = desk.client.post(address, form)
        assert refused.context["form"].errors
        assert SECRET not in refused.text
    assert not LogEntry.objects.exists()

    page = desk.client.post(address, REASON).text

    assert all(text in page for text in TEXTS)
    assert re.search(r"to\s+@bob", page)
    entry = LogEntry.objects.get()
    assert (entry.moderator, entry.user_id, entry.step) == ("root", author.id, "open_messages")
    assert describe(entry).startswith("messages shown: 2; ")
    assert describe(entry).endswith("; Court order 12")
    drain()
    assert actions_against(author) == []

    accounts.suspend(user_id=author.id)
    drain()
    [file] = map(html.unescape, re.findall(r'<img class="preview" src="([^"]+)"', page))
    assert desk.client.head(file).status_code == 200
    other = make_image(author.id)
    assert desk.client.head(file.replace(f"/{picture.id}/", f"/{other.id}/")).status_code == 404
    assert CaseAdminClient(mona, author.id).client.head(file).status_code == 404


@pytest.mark.core
def test_a_moderator_cannot_open_messages(
    picture: Media, author: Person, desk: CaseAdminClient
) -> None:
    address = f"{QUEUE}{author.id}/messages/"
    assert address not in desk.read()
    assert desk.client.post(address, REASON).status_code == 403
    assert not LogEntry.objects.exists()


def test_each_page_of_messages_is_logged(
    picture: Media, author: Person, root: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setitem(OWN_DATA, "messages", replace(OWN_DATA["messages"], page_size=1))
    client, address = CaseAdminClient(root, author.id).client, f"{QUEUE}{author.id}/messages/"
    first, second = Tweet.objects.order_by("id")

    page = client.post(address, REASON | {"since": first.created_at.date()}).text
    assert f'name="after_id" value="{first.id}"' in page
    assert second.content not in page
    assert second.content in client.post(address, REASON | {"after_id": first.id}).text
    for since in ("2080-01-01", "9999-12-31"):
        assert SECRET not in client.post(address, REASON | {"since": since}).text
    assert LogEntry.objects.count() == 4
