"""The admin has no English word in another language, and what it stores stays English."""

import re
from datetime import timedelta
from typing import Any

import pytest
from django.contrib import admin
from django.contrib.admin.models import LogEntry as HistoryEntry
from django.core.files.uploadedfile import SimpleUploadedFile
from django.template.loader import render_to_string
from django.test import Client, override_settings
from django.utils import timezone
from django.utils.functional import lazy
from pytest_django import Settings
from selectolax.lexbor import LexborHTMLParser

from accounts.admin.users import TASKS
from accounts.mail.lateness import format_late
from accounts.models import Announcement, Application, Intervention, Invitation, SitePage, User
from common.ids import new_id
from common.languages import serving_page_in
from federation.models import FailedAttempt, Host, Refusal
from moderation.log_texts import ACCESS_CHANGES, STEP_LABELS
from moderation.models import Action, Kind, LogEntry
from notifications.models import KINDS, Notification
from tests.support.factories import UserFactory
from tests.support.features.messages import send
from tests.support.features.moderation import QUEUE, CaseAdminClient, make_moderator, report
from tests.support.features.timelines import Person
from tests.support.features.uploads import make_image, post_image
from tests.support.fixture_types import Drain
from tests.support.languages import CODE, find_latin_words, read_page, translate
from tests.support.visitors.crawling import crawl
from tests.unit.web.conftest import Visit
from upkeep.health import Health, Problem
from upkeep.symptoms import Symptom

pytestmark = pytest.mark.usefixtures("generated_language")

USERS = "/admin/accounts/user/"
TEXT = "こんにちは"
NAMES = {"founder", "alice", "bob", "carol", "mona", "dora", "Microblog", "Moderators"}
# Django leaves its icons of a boolean untranslated, and names these keys.
DJANGOS_WORDS = {"True", "False", "None", "Command", "Control", "Mac"}
# These hold codes for programs, or stored texts with values.
ENGLISH_PARTS = (
    ".model-outboxevent :is(.field-routing_key, .field-content)",
    ".model-refusal .field-reason",
    ".model-group.delete-confirmation #content ul",  # Django's names of the tables of relations
    ".invitation",  # a link
)
COLOUR = re.compile(r"#[0-9a-f]{6}")


def find_english(html: str) -> set[str]:
    page = LexborHTMLParser(html)
    for element in page.css(", ".join(ENGLISH_PARTS)):
        element.remove()
    return find_latin_words(
        COLOUR.sub("", read_page(page.html or "")), allowed=NAMES | DJANGOS_WORDS
    )


def list_english(pages: dict[str, str]) -> dict[str, set[str]]:
    return {path: words for path, html in pages.items() if (words := find_english(html))}


def submit(client: Client, path: str, **fields: Any) -> str:
    response = client.post(path, fields, follow=True)
    assert response.status_code == 200
    return str(response.text)


@pytest.fixture
def founder(db: None) -> User:
    user: User = UserFactory.create(username="founder", is_staff=True, is_superuser=True)
    return user


@pytest.fixture
def browser(founder: User) -> Client:
    client = Client()
    client.force_login(founder)
    return client


@pytest.fixture
def case(browser: Client, founder: User, alice: User, bob: User, drain: Drain) -> CaseAdminClient:
    """Fills the site, and returns bob's case, with reports, decisions, an appeal and a note."""
    make_moderator("mona")
    reporter, author = Person(alice), Person(bob)
    author.follow(reporter)
    first_id = reporter.post(TEXT)
    author.client.post(f"/tweet/{first_id}/like")
    reply_id = author.reply(first_id, TEXT)
    image_id = int(post_image(author.client, make_image(bob.id), content=TEXT)["id"])
    message_id = send(author, TEXT, reporter)
    drain()

    case = CaseAdminClient(founder, bob.id)
    case.undo(case.act("limit", duration="7", explanation=TEXT))
    warning_id = case.act("warn", explanation=TEXT)
    author.client.post(f"/users/me/moderation/{warning_id}/answer", {"text": TEXT})
    assert Action.objects.get(id=warning_id).has_open_appeal
    case.press(note="1", text=TEXT)
    assert report(reporter, bob, reply_id, image_id, message_id, text=TEXT).status_code == 200

    Application.objects.create(username="dora", email="dora@example.com", reason=TEXT)
    submit(browser, "/admin/accounts/invitation/add/", note=TEXT, max_uses=1, expires_at="2090-1-1")
    submit(browser, "/admin/accounts/announcement/add/", text=TEXT, starts_at="2020-1-1")
    submit(browser, "/admin/accounts/sitepage/add/", name="rules", text=TEXT)
    submit(browser, "/admin/accounts/siteprofile/", accent="#fc0")
    submit(browser, "/admin/accounts/refuseddomain/add/", name="spam.example")
    submit(browser, "/admin/tweets/hiddentrend/add/", tag="雪")
    drain()
    return case


def test_no_page_of_a_site_in_use_has_an_english_word(
    browser: Client, founder: User, bob: User, case: CaseAdminClient
) -> None:
    tasks = [f"{USERS}{bob.id}/{task.name}/" for task in TASKS]
    own_id = Person(founder).post(TEXT)

    paths = ["/admin/", case.url, f"/admin/notify/{own_id}/", *tasks]
    pages = dict(crawl(browser, paths, within="/admin/"))
    with override_settings(MEMBERS_ONLY=True):
        pages |= crawl(browser, ["/admin/accounts/digest/"], within="/admin/accounts/digest/")

    lists = {f"/admin/{m._meta.app_label}/{m._meta.model_name}/" for m in admin.site._registry}
    assert lists <= pages.keys()
    assert list_english(pages) == {}


@pytest.mark.usefixtures("case")
@pytest.mark.parametrize(
    "path",
    [
        "accounts/invitation/add/",
        "accounts/announcement/add/",
        "accounts/sitepage/add/",
        "accounts/siteprofile/",
        "accounts/refuseddomain/add/",
        "tweets/hiddentrend/add/",
        "tweets/hiddentrendingtweet/add/",
        "accounts/user/{id}/change/",
        "accounts/user/{id}/change_email/",
        "moderation/case/{id}/change/",
    ],
)
def test_a_refused_form_has_no_english_word(browser: Client, bob: User, path: str) -> None:
    wrong_values = dict.fromkeys(("accent", "tag", "id", "website", "new_username"), "？ ？")  # noqa: RUF001
    html = submit(
        browser,
        f"/admin/{path.format(id=bob.id)}",
        expires_at="2020-1-1",
        email="alice@example.com",
        decide="1",
        seen=new_id(),
        **wrong_values,
    )

    assert "errorlist" in html
    assert find_english(html) == set()


def test_the_actions_and_their_results_have_no_english_word(
    browser: Client, alice: User, bob: User, case: CaseAdminClient
) -> None:
    def act(path: str, action: str, id: int, **fields: Any) -> str:
        return submit(browser, path, action=action, _selected_action=id, **fields)

    application_id, announcement_id = Application.objects.get().id, Announcement.objects.get().id
    bobs_page = f"{USERS}{bob.id}/"
    pages = {
        "messages": submit(browser, f"{QUEUE}{bob.id}/messages/", reason=TEXT),
        "decide": act(QUEUE, "decide", bob.id),
        "decided": act(QUEUE, "decide", bob.id, kind="warn", reason="spam", seen=new_id()),
        "refused": act("/admin/accounts/application/", "refuse", application_id),
        "delete": act("/admin/accounts/announcement/", "delete_selected", announcement_id),
        "suspended": act(USERS, "suspend", alice.id),
        "restored": act(USERS, "restore", alice.id),
        "leave": act(USERS, "mark_selected_as_left", bob.id),
        "link": submit(browser, f"{bobs_page}password_link/", reason=TEXT),
        "role": submit(browser, f"{bobs_page}change/", role="administrator", bio=TEXT),
        "left": act(USERS, "mark_selected_as_left", bob.id, reason=TEXT),
    }
    pages |= {task.name: browser.get(f"{bobs_page}{task.name}/").text for task in TASKS}
    pages["readmitted"] = submit(browser, f"{bobs_page}readmit/")
    pages["history"] = browser.get(f"{bobs_page}history/").text

    assert translate("Marked as left") in pages["history"]
    assert list_english(pages) == {}


def test_the_log_in_has_no_english_word(founder: User, visit: Visit) -> None:
    pages = {
        "form": Client().get("/admin/login/").text,
        "refused": submit(Client(), "/admin/login/", username="founder", password=TEXT),
        "offer": visit(founder).get("/admin/login/").text,
    }

    assert "continue-form" in pages["offer"]
    assert list_english(pages) == {}


@pytest.mark.usefixtures("fediverse")
def test_the_pages_of_federation_have_no_english_word(browser: Client, drain: Drain) -> None:
    host, now = "far.example", timezone.now()
    Host.objects.create(name=host, failing_since=now, paused_until=now)
    Refusal.objects.create(host=host, reason="unwanted", count=2, last_at=now)
    Refusal.objects.create(host=host, reason="out_dead", count=2, last_at=now)
    FailedAttempt.objects.create(host=host, kind="undo_like", error="503", outcome="retried")
    rules = "/admin/federation/domainrule/"
    file = SimpleUploadedFile("list.csv", b"one.example\n*.two.example")

    pages = {
        "refused rule": submit(browser, f"{rules}add/", domain="*"),
        "rule": submit(browser, f"{rules}add/", domain=host, severity="silence"),
        "refused file": submit(browser, f"{rules}import/", purpose="block"),
        "preview": submit(browser, f"{rules}import/", purpose="block", file=file),
    }
    packed = LexborHTMLParser(pages["preview"]).css_first("[name=packed]").attributes["value"]
    pages["imported"] = submit(browser, f"{rules}import/", packed=packed)
    drain()
    pages |= crawl(browser, ["/admin/"], within="/admin/")

    assert {f"/admin/federation/host/named/{host}/", f"{rules}import/"} <= pages.keys()
    assert list_english(pages) == {}
    assert read_log(browser)[-1][1] == f"{host}: {translate('Silence')}"


def test_the_problems_of_the_site_have_no_english_word() -> None:
    extent = lazy(format_late, str)(2)
    problems = {symptom: Problem(extent, ["a line for the operator"]) for symptom in Symptom}

    with serving_page_in(CODE):
        html = render_to_string("admin/health.html", {"health": Health(problems, False)})

    assert find_english(html) == set()


def read_log(browser: Client) -> list[tuple[str, str]]:
    rows = LexborHTMLParser(browser.get("/admin/moderation/logentry/").text).css("tbody tr")
    cells = [(row.css_first(".field-step"), row.css_first(".field-content")) for row in rows]
    return [(step.text(), content.text()) for step, content in cells if step and content]


def test_the_log_shows_a_decision_in_the_readers_language(
    case: CaseAdminClient, browser: Client, settings: Settings
) -> None:
    action_id = case.act("suspend")
    step = "Suspended the account"
    detail = f"action {action_id}; reports closed: 1; reason: Spam or fraud"

    assert read_log(browser)[0] == (translate(step), translate(detail))
    settings.LANGUAGES = [("en", "English")]
    settings.LANGUAGE_CODE = "en"
    assert read_log(browser)[0] == (step, detail)


def test_an_earlier_entry_of_the_log_keeps_its_text(browser: Client) -> None:
    LogEntry.objects.create(id=1, user_id=0, step="set_role", detail="from Member to Editors")

    assert read_log(browser) == [(translate("Changed the role"), "from Member to Editors")]


def test_a_new_role_is_logged_for_every_language(browser: Client, bob: User, drain: Drain) -> None:
    submit(browser, f"{USERS}{bob.id}/change/", role="administrator", bio=TEXT)
    drain()

    assert read_log(browser)[0][1] == translate("from Member to Administrator")
    assert HistoryEntry.objects.get().change_message == (
        '[{"changed": {"fields": ["the role to Administrator", "Bio"]}}]'
    )


def test_the_history_stores_english_names(browser: Client) -> None:
    submit(browser, "/admin/accounts/sitepage/add/", name="rules", text=TEXT)
    page_path = f"/admin/accounts/sitepage/{SitePage.objects.get().id}/"
    submit(browser, f"{page_path}change/", name="contact", text=TEXT)
    submit(browser, f"{page_path}delete/", post="yes")

    names = HistoryEntry.objects.order_by("id").values_list("object_repr", flat=True)
    assert list(names) == ["Rules", "Contact", "Contact"]


def test_a_members_invitation_is_named_in_the_readers_language(browser: Client, bob: User) -> None:
    User.objects.filter(id=bob.id).update(invitation_id=7)

    assert f"{translate('invitation')} 7" in browser.get(USERS).text


def test_every_stored_code_has_a_label() -> None:
    assert set(Kind.values) <= STEP_LABELS.keys()
    assert {label.lower() for label in Intervention.labels} <= set(ACCESS_CHANGES)
    assert set(KINDS) == dict(Notification._meta.get_field("kind").flatchoices).keys()


@pytest.mark.parametrize("language", ["de", "fr"])
def test_numbers_and_times_work_in_other_formats(
    browser: Client, founder: User, bob: User, settings: Settings, language: str
) -> None:
    settings.LANGUAGES = [(language, language), ("en", "English")]
    path = "/admin/accounts/invitation/"
    form = LexborHTMLParser(browser.get(f"{path}add/").text)
    next_week = (timezone.now() + timedelta(days=7)).date().isoformat()
    assert form.css_first("[name=expires_at]").attributes["value"].startswith(f"{next_week}T")

    html = submit(browser, f"{path}add/", max_uses=1200, expires_at="2090-01-05T10:00")

    assert Invitation.objects.get().max_uses == 1200
    assert "2090, 10:00 UTC" in html
    assert f"?q={bob.id}" in CaseAdminClient(founder, bob.id).read()
