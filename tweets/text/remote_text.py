"""Builds the content and the mentions of a post from another server.

Only the users that the post lists are mentioned. A bare `@alice` in its text is not our alice.
"""

import re
from collections.abc import Mapping
from urllib.parse import urlsplit

from django.conf import settings

from common.fediverse.handles import is_handle
from common.text.cutting import cut
from grpc_services.clients.remote_tweets import MAX_CONTENT_LENGTH, RemotePost, format_cut
from grpc_services.clients.tweets import Mention
from grpc_services.domain.constants import FOLLOWERS, MENTIONED
from grpc_services.domain.full_texts import fit_restricted
from tweets.text.entities import MAX_MENTIONS

_HANDLE = re.compile(
    r"(?<![\w@/=])@([\w.-]{1,64}+@[\w-]++(?:\.[\w-]++)*+(?::[0-9]++)?+)(?!@)", re.ASCII
)
_MIN_TEXT_LENGTH = 100  # of a post that is cut, however many names and links follow it


def build_content(
    post: RemotePost, usernames: Mapping[int, str], *, links: str, parent_user_id: int | None
) -> tuple[str, tuple[Mention, ...]]:
    """Returns the text, followed by the names that it lacks and by the links to attachments.

    `usernames` has the mentioned users by id. A direct message has no mentions.
    """
    own_host = urlsplit(settings.SITE_URL).netloc
    ids_by_handle = {name.lower(): id for id, name, _ in post.mentions if id in usernames} | {
        (name if is_handle(name) else f"{name}@{own_host}").lower(): id
        for id, name in usernames.items()
    }
    is_restricted = post.visibility in (FOLLOWERS, MENTIONED)
    text = post.text.replace(format_cut(post.url), "…") if is_restricted else post.text
    was_cut = text != post.text
    if post.visibility == MENTIONED:
        rest = _drop_leading_handles(text, ids_by_handle)
        text, _ = fit_restricted(rest if rest or links else text, "message", was_cut=was_cut)
        return _join_lines(text, links), ()

    text, mentions = _link_handles(text, ids_by_handle, usernames)
    # A mention makes a reader, so it must stay even if the text omits the name, or is cut.
    local_names = {
        id: name for id, name in usernames.items() if not is_handle(name) and id != parent_user_id
    }
    if is_restricted:
        text, end = fit_restricted(text, "post", was_cut=was_cut)
    else:
        names_length = sum(len(name) + 2 for name in local_names.values())
        room = MAX_CONTENT_LENGTH - len(links) - bool(links) - names_length
        text, end = _shorten(text, room, post.url)
    mentions = [mention for mention in mentions if mention.end <= end]
    missing_ids = local_names.keys() - {mention.user_id for mention in mentions}
    for index, id in enumerate(sorted(missing_ids)):
        text += " " if index else text and "\n"
        mentions.append(_mention_at(len(text), id, usernames[id]))
        text += f"@{usernames[id]}"
    return _join_lines(text, links), tuple(mentions)


def _drop_leading_handles(text: str, ids_by_handle: Mapping[str, int]) -> str:
    """Removes the recipients from the start of a message, because its chat names them."""
    while (match := _HANDLE.match(text)) and match[1].lower() in ids_by_handle:
        if text[match.end() : match.end() + 1].strip():
            break
        text = text[match.end() :].lstrip()
    return text


def _link_handles(
    text: str, ids_by_handle: Mapping[str, int], usernames: Mapping[int, str]
) -> tuple[str, list[Mention]]:
    """Writes each mention with the user's real name, so that it cannot pose as somebody else's."""
    result, position = "", 0
    mentions: list[Mention] = []
    for match in _HANDLE.finditer(text):
        if (id := ids_by_handle.get(match[1].lower())) and len(mentions) < MAX_MENTIONS:
            result += text[position : match.start()]
            mentions.append(_mention_at(len(result), id, usernames[id]))
            result += f"@{usernames[id]}"
            position = match.end()
    return result + text[position:], mentions


def _mention_at(start: int, user_id: int, username: str) -> Mention:
    return Mention(user_id=user_id, username=username, start=start, end=start + 1 + len(username))


def _shorten(text: str, room: int, url: str) -> tuple[str, int]:
    """Cuts a long text, and ends it with the URL. Also returns the length of the unchanged part."""
    if len(text) <= max(room, _MIN_TEXT_LENGTH):
        return text, len(text)
    beginning = cut(text, max(room - len(url) - 1, _MIN_TEXT_LENGTH))
    return f"{beginning}\n{url}", len(beginning) - 1


def _join_lines(*lines: str) -> str:
    return "\n".join(filter(None, lines))
