"""Reads the data that format 4 added, and the earlier data through Mastodon's API."""

from collections.abc import Iterator, Sequence

from tests.formats.apps_4 import HEIDI_APP, IVAN_APP, JUDY_APP, READ_ONLY, WITHOUT_USER
from tests.formats.moderating_4 import APPELLANT, SUSPENDED_FOR_A_WEEK, case_of
from tests.formats.people import MODERATOR, Site, app_of
from tests.formats.reading import Read, read
from tests.formats.writing_4 import IMPORTER, PEOPLE

_ALICE_APP, _BOB_APP = app_of("alice"), app_of("bob")
_CHAT_PATHS = ("notifications", "notifications/unread", "conversations/unread")
_OWN_LISTS = {
    "heidi": (*_CHAT_PATHS, "apps", "drafts", "scheduled", "filters", "jobs", "export"),
    "ivan": (*_CHAT_PATHS, "email"),
    "judy": (*_CHAT_PATHS, "filters", "moderation"),
    IMPORTER: ("jobs", "email"),
    APPELLANT: ("moderation", "notifications"),
    MODERATOR: ("queue",),
}
_COMMON_APP_PATHS = (
    "v1/accounts/verify_credentials",
    "v1/conversations",
    "v1/notifications",
    "v2/notifications",
    "v1/notifications/unread_count",
    "v1/timelines/home?limit=40",
)
# These paths are relative to /api/.
_PATHS_OF_APPS = {
    HEIDI_APP: (
        *_COMMON_APP_PATHS,
        *("v1/apps/verify_credentials", "v1/push/subscription", "v1/preferences"),
        *("v1/featured_tags", "v1/filters", "v2/filters", "v1/scheduled_statuses"),
        *("v1/markers?timeline[]=home&timeline[]=notifications", "v1/tags/birds"),
    ),
    IVAN_APP: (*_COMMON_APP_PATHS, "v1/push/subscription", "v1/favourites", "v1/bookmarks"),
    JUDY_APP: (*_COMMON_APP_PATHS, "v1/push/subscription", "v2/filters"),
    _ALICE_APP: _COMMON_APP_PATHS,
    _BOB_APP: (*_COMMON_APP_PATHS, "v1/lists", "v1/bookmarks", "v1/followed_tags"),
    READ_ONLY: ("v1/accounts/verify_credentials",),
    WITHOUT_USER: ("v1/apps/verify_credentials", "v1/instance/rules", "v1/timelines/tag/birds"),
}


def read_all(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    """Records the reads for format 4, whose tweet ids are `tweets`. Users must be logged in."""
    for tweet in tweets:
        for name in (*PEOPLE, ""):
            yield read(site, name, f"/tweet/{tweet}")
        for name in ("heidi", "judy"):
            yield read(site, name, f"/tweet/{tweet}/history")
    for name, kinds in _OWN_LISTS.items():
        for kind in kinds:
            yield read(site, name, f"/users/me/{kind}")
    for name in PEOPLE:
        yield read(site, name, "/feed")
        yield (chats := read(site, name, "/users/me/conversations"))
        for chat in chats.body["conversations"]:
            yield read(site, name, f"/users/me/conversations/{chat['id']}")
    for job in site.do(IMPORTER, "GET", "/users/me/jobs")["jobs"]:
        yield read(site, IMPORTER, f"/users/me/jobs/{job['id']}/problems")
    yield read(site, IMPORTER, "/tweet")
    yield read(site, APPELLANT, "/reports")
    for path in (f"/users/{APPELLANT}/tweets", "/tags/birds/tweets", "/search?q=stork"):
        yield read(site, "heidi", path)

    for name in (APPELLANT, SUSPENDED_FOR_A_WEEK):
        yield read(site, MODERATOR, case_of(site, name))
    for model in ("invitation", "refuseddomain", "application"):
        yield read(site, MODERATOR, f"/admin/accounts/{model}/")
    yield from _read_with_apps(site, tweets)


def _read_with_apps(site: Site, tweets: Sequence[str]) -> Iterator[Read]:
    """Records reads through the Mastodon API, with the old ids that apps may have stored."""
    for app, paths in _PATHS_OF_APPS.items():
        for path in paths:
            yield read(site, app, f"/api/{path}")
    for tweet in tweets:
        yield (status := read(site, HEIDI_APP, f"/api/v1/statuses/{tweet.zfill(19)}"))
        if status.status == 200 and status.body["edited_at"]:
            yield read(site, HEIDI_APP, f"{status.path}/history")
        if status.status == 200 and status.body["replies_count"]:
            yield read(site, HEIDI_APP, f"{status.path}/context")
    for name in ("alice", "heidi", IMPORTER):
        account = f"/api/v1/accounts/{site.ids[name]}"
        for kind in ("", "/statuses?limit=5", "/statuses?pinned=true", "/followers"):
            yield read(site, _BOB_APP, account + kind)
        yield read(site, _BOB_APP, f"/api/v1/accounts/relationships?id[]={site.ids[name]}")

    markers = site.do(HEIDI_APP, "GET", "/api/v1/markers?timeline[]=home&timeline[]=notifications")
    for name, path in (("home", "timelines/home"), ("notifications", "notifications")):
        for bound in ("min_id", "max_id"):
            query = f"limit=2&{bound}={markers[name]['last_read_id']}"
            yield read(site, HEIDI_APP, f"/api/v1/{path}?{query}")
