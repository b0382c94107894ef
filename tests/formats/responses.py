"""Compares a server's responses with the responses that were recorded for an earlier format."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from common.default_avatars import choose_colour
from deploy.local.conditions import wait_until
from tests.formats.app_responses import correct_notifications, correct_statuses
from tests.formats.people import Site, is_app
from tests.formats.reading import Read, read

# The number of direct messages that each user has sent, by format. These formats included direct
# messages in `num_tweets`.
_MESSAGE_COUNTS = {2: {"alice": 1}, 3: {"alice": 3, "bob": 1}}
# In format 3, this word is also an option of a poll. That version did not search poll options.
_POLL_SEARCH_PATH = "/search?q=kaffee"
# In format 4, the Mastodon API's edit history showed the newest alt text in every version.
_FIRST_DESCRIPTION = (".body[0].media_attachments[0].description", "A stork", "A crane")
_FILE_URL = re.compile(r"/media/files/(?P<id>[0-9]+)-(?P<day>[0-9]+-)?[\w-]+\.\w+$")
# Up to format 7, the URL of a default avatar had the user's id.
_AVATAR_URL = re.compile(r"(?P<folder>.*/avatars/)(?P<user_id>[0-9]+)\.png")
_APP_TIMELINE = re.compile(r"/api/v1/timelines/(home|list)")
# Up to format 6, a quote's content in the Mastodon API did not begin with this line.
_QUOTE_LINE = re.compile(r'^<p class="quote-inline">RE: <a [^>]+>[^<]+</a></p>')


def find_losses(site: Site, before: Sequence[Read], *, format: int) -> list[str]:
    """Repeats the recorded requests, and lists the differences that would affect a client.

    The users log in with their old passwords. `site` must already have the apps' stored tokens.
    """
    for name in {old.name for old in before if old.name}:
        if not is_app(name):
            site.log_in(name)
    before = [_without_messages(site, old, _MESSAGE_COUNTS.get(format, {})) for old in before]
    before = list(map(_with_unindexable_people, before))
    if format == 4:
        before = [correct_notifications(site, correct_statuses(old, format)) for old in before]
    losses = []
    signed_urls: dict[str, str] = {}
    for old in before:  # files are read last, and a private file under its new URL
        new = _read_again(site, old._replace(path=signed_urls.get(old.path, old.path)), format)
        new = new._replace(path=old.path)
        for path, old_value, new_value in _compare(_by_post(old), _by_post(new)):
            if urls := _find_signed_url(old_value, new_value):
                signed_urls[urls[0]] = urls[1]
            elif not _is_correction(path, old_value, new_value):
                losses.append(f"{old.name} {old.path} {path}: {old_value!r} became {new_value!r}")
    return losses


def _find_signed_url(old: Any, new: Any) -> tuple[str, str] | None:
    """Returns both paths if they name one upload. Up to format 7, no file had a signed URL."""
    old_url, new_url = _FILE_URL.search(str(old)), _FILE_URL.search(str(new))
    if old_url and new_url and new_url["day"] and old_url["id"] == new_url["id"]:
        is_only_change = str(old).replace(old_url[0], new_url[0]) == new
        return (old_url[0], new_url[0]) if is_only_change else None
    return None


def _by_post(read: Read) -> dict[str, Any]:
    """Returns the response. An app's home timeline or list becomes its posts, in the order of ids.

    Up to format 6, a page had a post under its newest entry. It now has the earliest one.
    """
    if read.status != 200 or not _APP_TIMELINE.match(read.path):
        return read._asdict()
    posts = {post["id"]: post for status in read.body for post in [status["reblog"] or status]}
    return read._replace(body=[posts[id] for id in sorted(posts)])._asdict()


def _read_again(site: Site, old: Read, format: int) -> Read:
    """Repeats a recorded request.

    For format 3's poll search, it waits until poll options are indexed, and removes the extra hit.
    """
    if (format, old.path, old.status) != (3, _POLL_SEARCH_PATH, 200):
        return read(site, old.name, old.path)
    wait_until(lambda: read(site, old.name, old.path).body["total"] == old.body["total"] + 1)
    new = read(site, old.name, old.path)
    others = [tweet for tweet in new.body["results"] if not tweet["poll"]]
    counts = {name: new.body[name] - 1 for name in new.body.keys() & {"total", "count"}}
    return new._replace(body=new.body | counts | {"results": others})


def _without_messages(site: Site, old: Read, message_counts: Mapping[str, int]) -> Read:
    """Corrects `num_tweets` in the old response, and waits until the server has recounted it."""

    def correct(user: Any) -> Any:
        if "num_tweets" in user and (name := user["username"]) in message_counts:
            user["num_tweets"] -= message_counts[name]
            path = f"/users/{name}"
            wait_until(lambda: site.do("", "GET", path)["user"]["num_tweets"] == user["num_tweets"])
        return user

    return old._replace(body=json.loads(json.dumps(old.body), object_hook=correct))


def _with_unindexable_people(old: Read) -> Read:
    """Up to format 7, no remote post was searched, but no remote person had `hides_from_search`."""

    def correct(user: Any) -> Any:
        if "hides_from_search" in user and "@" in user.get("username", ""):
            user["hides_from_search"] = True
        return user

    return old._replace(body=json.loads(json.dumps(old.body), object_hook=correct))


def _compare(old: Any, new: Any, path: str = "") -> Iterator[tuple[str, Any, Any]]:
    """Yields the differences. Ignores new fields, error messages, and scores, which decay."""
    if isinstance(old, dict) and isinstance(new, dict):
        for key in old.keys() - {"score"} - ({"message"} if "code" in old else set()):
            yield from _compare(old[key], new.get(key, "is missing"), f"{path}.{key}")
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for number, (old_item, new_item) in enumerate(zip(old, new, strict=True)):
            yield from _compare(old_item, new_item, f"{path}[{number}]")
    elif old != new:
        yield path, old, new


def _is_correction(path: str, old: Any, new: Any) -> bool:
    if path.endswith(".history"):  # up to format 6, a hashtag had at most today's numbers
        return len(old) <= 1 and len(new) == 7
    if avatar := _AVATAR_URL.fullmatch(str(old)):
        return str(new).startswith(f"{avatar['folder']}{choose_colour(avatar['user_id'])}-")
    if path.endswith(".content"):
        return old == _QUOTE_LINE.sub("", str(new))
    return (path, old, new) == _FIRST_DESCRIPTION
