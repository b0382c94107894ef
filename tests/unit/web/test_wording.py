"""Members and administrators read "post". The APIs, and members' own texts, keep their words."""

import re
from collections.abc import Callable, Iterable, Iterator
from pathlib import Path
from urllib.parse import unquote

import pytest
from django.test import Client

from accounts.mail import texts
from accounts.models import User
from common.database.transactions import alias
from moderation.roles import create_group
from tests.support.features.drafts import make_due, save, schedule
from tests.support.features.messages import send
from tests.support.features.timelines import Person
from tests.support.fixture_types import Drain
from tests.support.visitors.crawling import crawl
from tests.support.visitors.visible_text import read_page, read_python, read_script, read_template
from tests.unit.web.conftest import Visit
from tests.unit.web.test_access import ROUTES, fill
from tweets.services.scheduling import post_due_drafts
from web.wording import reword

ROOT = Path(__file__).parents[3]
# It skips X's files such as data/tweets.js, and selectors such as `article.tweet`.
OLD_WORD = re.compile(r"(?i)(?<![\w./\[-])(re)?tweet(s|ed|ing)?\b(?!\.\w)")
SOURCES: dict[str, Callable[[str], Iterator[str]]] = {
    "web/jinja2/**/*.html": read_template,
    "*/templates/**/*.html": read_template,
    "archives/writing/pages/*.html": read_template,
    "web/help/*.md": read_template,
    "web/**/*.js": read_script,
    "web/*/**/*.py": read_python,
    "*/admin/*.py": read_python,
    "*/*admin.py": read_python,
    "archives/writing/*.py": read_python,
    "notifications/push/payloads.py": read_python,
}


def find_old_word(lines: Iterable[str]) -> list[str]:
    return [" ".join(line.split()) for line in lines if OLD_WORD.search(line)]


@pytest.mark.parametrize("pattern", SOURCES)
def test_no_branch_of_a_template_toast_or_label_says_tweet(pattern: str) -> None:
    paths, read = list(ROOT.glob(pattern)), SOURCES[pattern]
    assert paths
    assert [(p.name, line) for p in paths for line in find_old_word(read(p.read_text()))] == []


@pytest.mark.django_db
@pytest.mark.parametrize("kind", texts.TEXTS)
def test_no_mail_says_tweet(kind: str, mailoutbox: list) -> None:
    names = "author group link links reset_link subject summary text time tweet_id unsubscribe_url"
    values = dict.fromkeys(names.split(), "")
    texts.send(kind, email="alice@example.com", username="alice", member="bob", **values)
    [mail] = mailoutbox
    assert find_old_word([mail.subject, mail.body]) == []


def test_no_page_of_a_site_in_use_says_tweet(superuser: Client, bob: User, drain: Drain) -> None:
    create_group(alias("accounts"))
    founder = User.objects.get(username="founder")
    author, other = Person(founder), Person(bob)
    own_id, doomed_id = author.post("hello #bread"), other.post("soon gone")
    reply_id = other.reply(own_id)
    other.repost(own_id)
    other.client.post(f"/tweet/{own_id}/like")
    send(other, "a message", author)
    report = {"user_id": str(bob.id), "reason": "spam", "tweet_ids": [str(reply_id)]}
    assert author.client.post("/reports", report).status_code == 200
    save(author.client, "first", "second")
    schedule(author.client, "it will fail", reply_to=str(doomed_id))
    other.delete(doomed_id)
    make_due()
    post_due_drafts()
    drain()

    pages = dict(crawl(superuser, ["/admin/", "/nothing", "/home"], skipped=("/docs",)))
    pages |= crawl(superuser, [fill(route, founder) for route in ROUTES], skipped=("/docs",))

    assert {"/drafts", "/admin/tweets/tweet/", "/admin/moderation/case/"} <= pages.keys()
    assert {line: p for p, html in pages.items() for line in find_old_word(read_page(html))} == {}


def test_a_refusal_is_reworded_only_on_the_pages(alice: User, bob: User, visit: Visit) -> None:
    id, browser = Person(alice).post("my tweet", quote_policy="nobody"), visit(bob)
    refusal = "nly its author may pin a {}"

    assert refusal.format("tweet") in Person(bob).client.post(f"/tweet/{id}/pin").text
    assert refusal.format("post") in browser.post(f"/t/{id}/pin").text
    toast = browser.post(f"/t/{id}/pin", headers={"HX-Request": "true"})["X-Reason"]
    assert refusal.format("post") in unquote(toast)
    assert "lets nobody quote this post" in browser.get(f"/compose?quote={id}").text
    assert "my tweet" in browser.get("/@alice").text


@pytest.mark.parametrize(
    ("message", "reworded"),
    [
        ("there is no such tweet", "that post was deleted, or is not for you to see"),
        (
            "name the tweet's visibility; the tweets' ids",
            "name the post's visibility; the posts' ids",
        ),
        ("the tweet has no poll; post a new tweet", "the post has no poll; write a new post"),
        ("has no tweets of X (data/tweets.js)", "has no posts of X (data/tweets.js)"),
        ("a tweet in tweets.js or tweets-part1.js", "a post in tweets.js or tweets-part1.js"),
        ("@tweet and #tweets are in this tweet", "@tweet and #tweets are in this post"),
        ("“my ” tweet 1.png”: another tweet has it", "“my ” tweet 1.png”: another post has it"),
    ],
)
def test_rewording_leaves_files_and_typed_text_alone(message: str, reworded: str) -> None:
    assert reword(message) == reworded
