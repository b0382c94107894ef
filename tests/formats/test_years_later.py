"""Data opens five years after it was written: what is due happens once, and the rest stays."""

import json
import re
from collections.abc import Iterator
from pathlib import Path

import pytest
from django.test import override_settings

from common import file_urls
from deploy.local.conditions import wait_until
from tests.formats import (
    club_5,
    club_7,
    federating_5,
    federating_6,
    moderating_4,
    postgresql,
    using_6,
    using_7,
    writing_4,
    writing_5,
    writing_6,
    writing_7,
)
from tests.formats.app_responses import correct_statuses
from tests.formats.apps_4 import HEIDI_APP
from tests.formats.clients import Browser
from tests.formats.credentials import Credentials
from tests.formats.people import MODERATOR, Json, Site, email_of, password_of
from tests.formats.reading import Read
from tests.formats.remote_sites import LARGE_HOST, StoredProvider
from tests.formats.responses import find_losses
from tests.formats.starting import serve
from tests.formats.stored import COMMITS, WITH_CLUB, Vendor, find_time, read_credentials, unpack
from tests.formats.using import list_readers
from tests.formats.using_club import use_factors, use_identities
from tests.formats.variables import CLUB_VARIABLES, variables_of
from tests.formats.writing_3 import (
    APPEAL,
    CLOSED_REPORT,
    OPEN_POLL,
    OPEN_REPORT,
    SCHEDULED,
    SPAMMER,
    TRANSIENT,
)

FIVE_YEARS = 5 * 365 * 24 * 3600
# The site deletes what these paths show after some days or months.
PRUNED = ("/notifications", "/jobs", "/export", "/admin/")
RANKED_BY_AGE = "/search?q=kaffee"
# These people have polls, scheduled tweets, decisions of moderators or other data that ends.
CHANGING = (
    TRANSIENT,
    *writing_4.PEOPLE,
    *writing_5.PEOPLE,
    writing_5.NEW_NAME,
    *writing_6.PEOPLE,
    *writing_7.PEOPLE,
    moderating_4.APPELLANT,
    moderating_4.SUSPENDED_FOR_A_WEEK,
)


@pytest.fixture
def environment(vendor: Vendor) -> Iterator[dict[str, str]]:
    if vendor == "sqlite":
        yield {}
    else:
        with postgresql.create("later") as url:
            yield {"DATABASE_URL": url}


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.parametrize(
    "vendor",
    [
        pytest.param("sqlite", marks=pytest.mark.demo),
        pytest.param("postgresql", marks=pytest.mark.real),
    ],
)
@pytest.mark.parametrize("format", [format for format in COMMITS if format >= 3])
def test_what_is_due_happens_once_and_the_rest_stays(
    format: int, vendor: Vendor, environment: dict[str, str], tmp_path: Path
) -> None:
    before = unpack(format, vendor, tmp_path / "var")
    if vendor == "postgresql":
        postgresql.load(environment["DATABASE_URL"], tmp_path / "var")
    later = find_time(format, vendor) + FIVE_YEARS
    environment |= variables_of(format)

    with serve(tmp_path, "--migrate", at=later, **environment) as site:
        for name in ("bob", TRANSIENT):
            site.log_in(name)
        wait_until(lambda: read_own(site, TRANSIENT, "scheduled")["scheduled"] == [], 60)
        # The old notifications are pruned, and the voter hears of the poll's end.
        wait_until(lambda: list_notification_kinds(site, "bob") == ["poll"], 60)
        wait_until(lambda: not any(tmp_path.glob("var/media/archives/*/*")), 60)

    with serve(tmp_path, at=later + 3600, REGISTRATION="approval", **environment) as site:
        credentials = read_credentials(format, vendor)
        site.use_tokens(credentials.tokens)
        lasting = sign_unlinked_files(list_lasting(before, format), tmp_path / "var")
        assert find_losses(site, lasting, format=format) == []
        site.log_in(TRANSIENT)

        posted, asked = site.do("bob", "GET", f"/users/{TRANSIENT}/tweets")["tweets"]
        assert (posted["content"], asked["content"]) == (SCHEDULED, OPEN_POLL)
        [draft] = next(old.body["scheduled"] for old in before if old.path.endswith("/scheduled"))
        assert [image["url"] for image in posted["media"]] == [draft["media"][0]["url"]]
        assert asked["poll"]["ended"]
        assert [option["num_votes"] for option in asked["poll"]["options"]] == [0, 1]
        assert list_notification_kinds(site, "bob") == ["poll"]
        assert read_own(site, TRANSIENT, "filters")["filters"] == []
        assert read_own(site, TRANSIENT, "mutes")["users"] == []
        assert read_own(site, "bob", "jobs")["jobs"] == []
        assert OPEN_REPORT in read_case(site, "bob")
        assert APPEAL in read_case(site, SPAMMER)
        assert CLOSED_REPORT in read_case(site, SPAMMER)  # the waiting appeal keeps it
        if format >= 4:
            assert_format_4_has_aged(site, credentials, before, format)
        if format >= 5:
            assert_format_5_has_aged(site, credentials)
        if format >= 6:
            assert_format_6_has_aged(site, credentials)
        if format >= 7:
            assert_format_7_has_aged(site)


@pytest.mark.slow
@pytest.mark.long
@pytest.mark.demo
@pytest.mark.parametrize("format", WITH_CLUB)
def test_the_clubs_announcement_ends_and_its_members_still_log_in(
    format: int, tmp_path: Path
) -> None:
    unpack(format, "sqlite", tmp_path / "var", club=True)
    later = find_time(format, "sqlite", club=True) + FIVE_YEARS

    with (
        StoredProvider() as provider,
        serve(tmp_path, "--migrate", at=later, **CLUB_VARIABLES, **provider.variables) as site,
    ):
        site.log_in("alice")
        [announcement] = read_own(site, "alice", "announcements")["announcements"]
        assert (announcement["text"], announcement["read"]) == (club_5.READ_ANNOUNCEMENT, True)
        credentials = read_credentials(format, "sqlite", club=True)
        use_factors(site, credentials)
        use_identities(site, provider)
        if format >= 7:
            assert club_7.try_reclaim(site, credentials) == 422


def assert_format_4_has_aged(
    site: Site, credentials: Credentials, before: list[Read], format: int
) -> None:
    for name in writing_4.PEOPLE:
        site.log_in(name)
    # The token of an app lasts, and so do its marker and its subscription.
    old = {old.path: correct_statuses(old, format).body for old in before if old.name == HEIDI_APP}
    marker = next(body["home"] for path, body in old.items() if "/markers" in path)
    assert site.do(HEIDI_APP, "GET", "/api/v1/markers?timeline[]=home")["home"] == marker
    subscription = site.do(HEIDI_APP, "GET", "/api/v1/push/subscription")
    assert subscription["endpoint"] == old["/api/v1/push/subscription"]["endpoint"]
    previews = [tweet["link_preview"] for tweet in site.do("ivan", "GET", "/tweet")["tweets"]]
    assert writing_4.PAGE_TITLE in [preview["title"] for preview in previews if preview]

    own = site.do("heidi", "GET", "/tweet")["tweets"]
    [message] = [tweet for tweet in own if tweet["content"] == writing_4.SCHEDULED_MESSAGE]
    assert list_readers(site, message) == ["heidi", "ivan"]
    site.log_in(moderating_4.SUSPENDED_FOR_A_WEEK)

    assert Browser(site, credentials.cookies).open("/settings/apps").is_redirect
    code = credentials.invitations[moderating_4.OPEN_INVITATION]
    guest = {"username": "rupert", "email": email_of("rupert"), "password": password_of("rupert")}
    assert site.ask("", "POST", "/users/register", invitation=code, **guest).status_code == 422


def assert_format_5_has_aged(site: Site, credentials: Credentials) -> None:
    def list_victors_texts() -> list[str]:
        return [tweet["content"] for tweet in site.do("victor", "GET", "/tweet")["tweets"]]

    for name in writing_5.PEOPLE:
        site.log_in(name)
    wait_until(lambda: list_victors_texts() == [writing_5.PINNED], 60)
    assert site.do("", "GET", "/users/victor")["user"]["username"] == writing_5.NEW_NAME
    sessions = writing_5.list_sessions(site, "wendy")
    assert credentials.listed_session_id not in [session["id"] for session in sessions]
    # Trent has liked the remote post and replied to it, so it is not pruned.
    assert federating_5.find_in_feed(site, federating_5.REMOTE_POST)


def assert_format_6_has_aged(site: Site, credentials: Credentials) -> None:
    for name in writing_6.PEOPLE:
        site.log_in(name)
    assert using_6.try_password_link(site, credentials) == 422
    assert using_6.try_log_in(site, writing_6.HAS_LEFT) == 401
    assert writing_5.find_tweet(site, "zelda", writing_6.NAMED_POLL)["poll"]["ended"]
    assert using_6.read_choices(site) == {"xavier": [0, 9], writing_6.HAS_LEFT: [4, 9]}
    assert len(writing_5.find_tweet(site, "zelda", writing_6.TEN_PHOTOS)["media"]) == 10
    assert len(read_own(site, "xavier", "aliases")["aliases"]) == 1
    assert site.ask("xavier", "POST", "/users/nadia/follow").status_code == 422

    # The failed attempts and the failing inbox are pruned.
    page = site.ask(MODERATOR, "GET", federating_6.host_page_of(LARGE_HOST))
    assert (page.status_code, writing_6.FAILING_INBOX in page.text) == (200, False)


def assert_format_7_has_aged(site: Site) -> None:
    for name in writing_7.PEOPLE:
        site.log_in(name)
    using_7.use_search(site)
    wait_until(
        lambda: using_7.list_feed(site, "boris", "@boris") == [*writing_7.WAITING_TWEETS], 60
    )


def list_lasting(before: list[Read], format: int) -> list[Read]:
    lasting = [without_daily_numbers(old) for old in before if is_lasting(old)]
    if format < 4:
        return lasting
    # A suspension has ended, and the application has expired.
    case = next(old.path for old in before if moderating_4.SUSPENDED_APPEAL in str(old.body))
    [user_id] = re.findall(r"\d+", case)
    return [old for old in lasting if old.path not in (f"/users/{user_id}", "/users/me/queue")]


def sign_unlinked_files(reads: list[Read], data_dir: Path) -> list[Read]:
    """Signs the files that no response among the reads gives a URL for, as they may be private."""
    bodies = str([old.body for old in reads])
    secret_key = json.loads((data_dir / "keys.json").read_text())["secret_key"]
    with override_settings(SECRET_KEY=secret_key):
        return [
            old._replace(path=file_urls.for_other_server(old.path, is_public=False))
            if file_urls.ROUTE in old.path and old.path not in bodies
            else old
            for old in reads
        ]


def is_lasting(old: Read) -> bool:
    is_transient = any(name in f"{old.name} {old.path} {old.body}" for name in CHANGING)
    return not is_transient and not any(words in old.path for words in (*PRUNED, RANKED_BY_AGE))


def without_daily_numbers(old: Read) -> Read:
    """Removes the `history` of each hashtag, which shows the last seven days."""

    def remove_history(value: Json) -> Json:
        return {key: value[key] for key in value.keys() - {"history"}}

    return old._replace(body=json.loads(json.dumps(old.body), object_hook=remove_history))


def read_own(site: Site, name: str, kind: str) -> Json:
    return site.do(name, "GET", f"/users/me/{kind}")


def list_notification_kinds(site: Site, name: str) -> list[str]:
    return [row["kind"] for row in read_own(site, name, "notifications")["notifications"]]


def read_case(site: Site, name: str) -> str:
    return site.ask(MODERATOR, "GET", f"/admin/moderation/case/{site.ids[name]}/change/").text
