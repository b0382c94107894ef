"""Restores the data that an earlier import of a tweet lost. A repair never removes anything.

Nothing is removed because the earlier archive may have been more complete. For example, a user may
import X's whole ZIP file first, and only its `tweets.js` later.

Archives can be forged, so a repair is recorded as an edit if others have reacted to the tweet.
"""

import re
from collections.abc import Mapping
from copy import copy

from django.db.models import F
from django.utils import timezone

from grpc_services.clients import media
from grpc_services.clients.imports import MAX_CONTENT_LENGTH, ImportedTweet
from tweets.models import Gap, ThreadMute, Tweet, TweetMedia
from tweets.services.editing import save_version
from tweets.services.hashtags import replace_tags
from tweets.services.importing.links import content_of, link_parent, link_quote, mark_as_reply
from tweets.text.entities import find_tags

# The columns that a repair may change.
COLUMNS = (
    *("content", "media", "sensitive", "quote_of", "quote_user_id", "edited_at"),
    *("parent_id", "parent_user_id", "root_id", "parent_url", "parent_name"),
)
_LINKS_PATTERN = re.compile(r"\s*https?://\S+(\s+https?://\S+)?")
_MAX_MOVED_REPLIES = 500  # the most replies that are moved when a thread gets a new root


def repair(
    row: Tweet,
    tweet: ImportedTweet,
    claimed_media: Mapping[int, media.Attachment],
    *,
    parent: Tweet | None,
    quoted: Tweet | None,
) -> list[Tweet]:
    """Repairs the row from the archive. The caller has locked the three rows, and saves them.

    Returns the row and the replies whose root this has changed, or nothing if nothing changed.
    """
    if tweet.visibility != row.visibility:
        return []
    before = copy(row)
    gains_quote = bool(quoted and not row.quote_of and not row.quote_detached)
    if quoted and gains_quote:
        link_quote(row, quoted)
    current_media = {item.id: item for item in media.load(row.media)}
    if current_media.keys() <= set(tweet.media_ids) <= {*current_media, *claimed_media}:
        _add_media(row, [current_media.get(id) or claimed_media[id] for id in tweet.media_ids])
        if row.media != before.media:  # the archive's flag is applied only if it adds media
            row.sensitive |= tweet.sensitive
        content = content_of(tweet, is_quote=bool(row.quote_of))
        _complete_text(row, content, may_lose_link=gains_quote or bool(tweet.media_ids))

    replies: list[Tweet] = []
    if parent and not row.parent_id and (thread := _lock_own_thread(row)) is not None:
        link_parent(row, parent)
        replies = thread
        Tweet.objects.filter(id__in=[reply.id for reply in replies]).update(root_id=row.root_id)
    elif not row.parent_id and not row.parent_url:
        mark_as_reply(row, tweet)

    changed_columns = {name for name in COLUMNS if getattr(row, name) != getattr(before, name)}
    if changed_columns & {"content", "media", "quote_of"} and _has_reactions(row):
        save_version(before, changes_media="media" in changed_columns)
        row.edited_at = timezone.now()
    return [row, *replies] if changed_columns else []


def _has_reactions(row: Tweet) -> bool:
    """Returns whether the tweet has likes, reposts, or other users' replies or quotes."""
    if row.num_likes or row.num_reposts:
        return True
    others = Tweet.objects.exclude(user_id=row.user_id)
    has_replies = row.num_replies > 0 and others.filter(parent_id=row.id).exists()
    return has_replies or (row.num_quotes > 0 and others.filter(quote_of=row.id).exists())


def _add_media(row: Tweet, attachments: list[media.Attachment]) -> None:
    new_ids = {item.id for item in attachments} - {item.id for item in media.load(row.media)}
    if new_ids:
        row.media = media.dump(attachments)
        TweetMedia.objects.bulk_create(TweetMedia(media_id=id, tweet_id=row.id) for id in new_ids)


def _complete_text(row: Tweet, content: str, *, may_lose_link: bool) -> None:
    """Extends a truncated text, or drops the link that stood for its media or its quoted tweet."""
    beginning, _, end = row.content.rpartition("…")
    beginning = beginning.rstrip()
    continues = content.startswith(beginning) and content[len(beginning) :].lstrip()[:1] not in "…"
    is_better = (
        content.startswith(row.content)
        or (beginning and continues and (not end or _LINKS_PATTERN.fullmatch(end)))
        or (
            may_lose_link
            and row.content.startswith(content)
            and _LINKS_PATTERN.fullmatch(row.content, len(content))
        )
    )
    if is_better and content != row.content and len(content) <= MAX_CONTENT_LENGTH:
        row.content = content
        replace_tags({row.id: find_tags(content, row.visibility)})


def _lock_own_thread(root: Tweet) -> list[Tweet] | None:
    """Locks and returns the author's replies below the tweet, so that they can get a new root.

    Returns None if the thread cannot be moved because other rows store the root's id: another user
    has replied, a user has muted the thread, or the thread has a gap.
    """
    self_replies = Tweet.objects.filter(
        root_id=root.id, user_id=root.user_id, parent_user_id=F("user_id")
    )
    replies = Tweet.objects.lock(
        list(self_replies.values_list("id", flat=True)[:_MAX_MOVED_REPLIES])
    ).values()
    can_move = (
        sum(tweet.num_replies for tweet in (root, *replies)) == len(replies)
        and not Gap.objects.filter(root_id=root.id).exists()
        and not ThreadMute.objects.filter(tweet_id=root.id).exists()
    )
    return list(replies) if can_move else None
