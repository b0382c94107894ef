"""Format 3 opens five years after it was written: what is due happens once, and the rest stays."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from deploy.local.conditions import wait_until
from tests.formats import postgresql
from tests.formats.answers import find_losses
from tests.formats.people import MODERATOR, Answer, Site
from tests.formats.reading import Read
from tests.formats.starting import serve
from tests.formats.stored import Vendor, find_time, unpack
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
def test_what_is_due_happens_once_and_the_rest_stays(
    vendor: Vendor, environment: dict[str, str], tmp_path: Path
) -> None:
    before = unpack(3, vendor, tmp_path / "var")
    if vendor == "postgresql":
        postgresql.load(environment["DATABASE_URL"], tmp_path / "var")
    later = find_time(3, vendor) + FIVE_YEARS

    with serve(tmp_path, "--migrate", at=later, **environment) as site:
        for name in ("bob", TRANSIENT):
            site.log_in(name)
        wait_until(lambda: read_own(site, TRANSIENT, "scheduled")["scheduled"] == [], 60)
        # The old notifications are pruned, and the voter hears of the poll's end.
        wait_until(lambda: list_notification_kinds(site, "bob") == ["poll"], 60)
        wait_until(lambda: not any(tmp_path.glob("var/media/archives/*/*")), 60)

    with serve(tmp_path, at=later + 3600, **environment) as site:
        assert find_losses(site, [old for old in before if is_lasting(old)], format=3) == []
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
        assert CLOSED_REPORT not in read_case(site, SPAMMER)


def is_lasting(old: Read) -> bool:
    is_transient = old.name == TRANSIENT or TRANSIENT in f"{old.path} {old.body}"
    return not is_transient and not any(words in old.path for words in (*PRUNED, RANKED_BY_AGE))


def read_own(site: Site, name: str, kind: str) -> Answer:
    return site.do(name, "GET", f"/users/me/{kind}")


def list_notification_kinds(site: Site, name: str) -> list[str]:
    return [row["kind"] for row in read_own(site, name, "notifications")["notifications"]]


def read_case(site: Site, name: str) -> str:
    return site.ask(MODERATOR, "GET", f"/admin/moderation/case/{site.ids[name]}/change/").text
