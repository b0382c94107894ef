"""Finds the tweets that an action concerns, and copies the data that a removal must keep."""

from collections.abc import Collection
from contextlib import suppress
from typing import NamedTuple

from django.utils.text import Truncator
from django.utils.translation import gettext as _

from common.errors import Invalid, Unavailable
from common.languages import format_number
from grpc_services.clients import tweets
from grpc_services.clients.versions import get_earlier_media
from grpc_services.domain import link_previews
from moderation.models import MAX_TEXT_LENGTH, TWEET_KINDS, Kind, Snapshot
from moderation.selectors import MAX_TWEETS
from moderation.services.copying import (
    PREVIEW_IMAGE,
    describe,
    is_open_to_moderators,
    list_edited,
    with_attachments,
)

# A removal keeps the texts of this many tweets, for their author to read.
MAX_TEXTS = 100


class Subjects(NamedTuple):
    """The fields of an `Action` that say which content it affects."""

    tweet_ids: list[int]
    media_ids: list[int] | None = None
    texts: dict[str, str] | None = None
    link_keys: list[str] | None = None


def find_subjects(
    kind: str, *, user_id: int, selected_ids: Collection[int] | None, seen: int
) -> Subjects:
    """Returns the tweets, uploads and links that an action concerns.

    `selected_ids` may contain any tweets of the user, but direct messages only if they were
    reported. Without it, the action concerns the tweets of the open reports up to `seen`.
    """
    snapshots = Snapshot.objects.filter(report__case=user_id, report__id__lte=seen)
    if kind not in TWEET_KINDS:
        snapshots = snapshots.filter(is_message=False)
    if selected_ids is None:
        selection = snapshots.filter(report__closed_at=None).exclude(tweet_id=None)
    else:
        selection = snapshots.filter(tweet_id__in=selected_ids)
    newest = selection.order_by("-tweet_id").values_list("tweet_id").distinct()
    ids = {id for (id,) in newest[: MAX_TWEETS + 1] if id}
    ids |= {
        tweet.id
        for tweet in tweets.get_tweets(set(selected_ids or ()) - ids)
        if is_open_to_moderators(tweet, user_id)
    }
    if kind in TWEET_KINDS and not 0 < len(ids) <= MAX_TWEETS:
        raise Invalid(
            _("this action needs 1 to %(limit)s posts; tick them first")
            % {"limit": format_number(MAX_TWEETS)}
        )
    tweet_ids = sorted(ids, reverse=True)[:MAX_TWEETS]
    if kind == Kind.REMOVE_PREVIEW:
        return _copy_previews(user_id, tweet_ids)
    return _copy_removed(user_id, tweet_ids) if kind == Kind.REMOVE else Subjects(tweet_ids)


def _copy_removed(user_id: int, tweet_ids: list[int]) -> Subjects:
    """Collects the texts and uploads of tweets that are about to be removed.

    It prefers the reports' snapshots, because a tweet may have been edited or deleted since.
    """
    copies = Snapshot.objects.filter(report__case=user_id, tweet_id__in=tweet_ids)
    texts, media_ids = {}, set()
    for id, text, attachments in copies.values_list("tweet_id", "text", "pictures").distinct():
        texts[id] = with_attachments(text, attachments)
        media_ids |= {item["id"] for item in attachments if item["kind"] != PREVIEW_IMAGE}
    with suppress(Unavailable):  # the event `tweet.deleted` lists their uploads, too
        current_tweets = tweets.get_tweets(tweet_ids)
        for tweet in current_tweets:
            texts.setdefault(tweet.id, describe(tweet))
            media_ids |= {attachment.id for attachment in tweet.media}
        media_ids.update(get_earlier_media(list_edited(current_tweets), viewer_id=None))
    first_ids = [id for id in tweet_ids if id in texts][:MAX_TEXTS]
    excerpts = {str(id): Truncator(texts[id]).chars(MAX_TEXT_LENGTH) for id in first_ids}
    return Subjects(tweet_ids, sorted(media_ids), excerpts)


def _copy_previews(user_id: int, tweet_ids: list[int]) -> Subjects:
    """Collects the link previews that are about to be removed, and the links to ban.

    It prefers the reports' snapshots, so that an author cannot change which link is banned by
    editing the tweet.
    """
    copies = Snapshot.objects.filter(report__case=user_id, tweet_id__in=tweet_ids)
    rows = copies.exclude(link_preview="").values_list("tweet_id", "link_preview").distinct()
    pairs = [(id, preview) for id, copy in rows if id and (preview := link_previews.load(copy))]
    others = tweets.get_tweets(set(tweet_ids) - {id for id, _ in pairs})
    pairs += [(tweet.id, tweet.link_preview) for tweet in others if tweet.link_preview]
    if not pairs:
        raise Invalid(_("none of these posts has a link preview"))
    previews = dict(pairs)
    ids = sorted(previews, reverse=True)
    return Subjects(
        ids,
        texts={str(id): previews[id].describe() for id in ids[:MAX_TEXTS]},
        link_keys=sorted({key for _, preview in pairs for key in preview.link_keys}),
    )
