"""Copies a profile or tweets, as evidence for moderators."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from django.utils.translation import gettext as _

from common.errors import NotFound, Unavailable
from common.times import format_time
from grpc_services.clients import accounts, media, tweets
from grpc_services.clients.media import Attachment
from grpc_services.clients.tweets import Tweet
from grpc_services.clients.versions import EarlierVersion, get_earlier_media, get_earlier_versions
from grpc_services.domain import link_previews
from grpc_services.domain.audiences import facts_of
from grpc_services.domain.constants import PROFILE_TEXTS
from hydration.visibility import audience_of, may_report_under_block
from moderation.models import Snapshot

# The `kind` of a link preview's image in a snapshot. It marks the image as not the author's upload.
PREVIEW_IMAGE = "image of the link preview"
# This replaces the alt text of a removed attachment. The copied versions have the real text.
_REMOVED_ALT = "removed by an edit"


def copy_profile(user: accounts.User) -> Snapshot:
    fields = [f"{name}: {value}" for name, value in user.fields]
    lines = [*(getattr(user, name) for name in PROFILE_TEXTS), *fields]
    attachments = _serialize_attachments(filter(None, (user.avatar, user.header)))
    return Snapshot(tweet_id=None, text=_join(lines), pictures=attachments)


def copy_reported(ids: Collection[int], *, author_id: int, reporter_id: int) -> list[Snapshot]:
    """Returns snapshots of the reported tweets.

    It raises the same error whether a tweet is missing, hidden or by another author.
    """
    readable = tweets.get_readable(ids, viewer_id=reporter_id)
    blocked = _find_blocked(set(ids) - {tweet.entry_id for tweet in readable}, reporter_id)
    reported = [*readable, *blocked]
    if sum(is_by(tweet, author_id) for tweet in reported) < len(ids):
        problem = _("must be tweets of this user that you can see, or could see before a block")
        raise NotFound(_("there is no such tweet"), fields={"tweet_ids": [problem]})
    versions = get_earlier_versions(list_edited(readable), viewer_id=reporter_id)
    versions |= get_earlier_versions(list_edited(blocked), viewer_id=None)
    earlier_media = get_earlier_media(list_edited(readable), viewer_id=reporter_id)
    earlier_media |= get_earlier_media(list_edited(blocked), viewer_id=None)
    snapshots = copy_tweets(reported, versions=versions, reporter_id=reporter_id)
    _add_earlier_media(snapshots, reported, earlier_media)
    return snapshots


def copy_reported_by_host(ids: Collection[int], *, author_id: int, limit: int) -> list[Snapshot]:
    """Returns snapshots of the author's tweets among `ids`, and ignores the other ids.

    Earlier versions of direct messages are left out, because they may have had other recipients.
    """
    reported = [
        tweet
        for tweet in tweets.get_tweets(set(ids))
        if is_by(tweet, author_id) and facts_of(tweet.visibility).may_leave_site
    ][:limit]
    edited_ids = list_edited(filter(_is_open, reported))
    snapshots = copy_tweets(reported, versions=get_earlier_versions(edited_ids, viewer_id=None))
    _add_earlier_media(snapshots, reported, get_earlier_media(edited_ids, viewer_id=None))
    return snapshots


def _add_earlier_media(
    snapshots: Iterable[Snapshot], reported: Iterable[Tweet], earlier_media: Mapping[int, int]
) -> None:
    """Adds the attachments that edits removed. `earlier_media` maps uploads to their tweets."""
    current_media_ids = {attachment.id for tweet in reported for attachment in tweet.media}
    by_tweet = {snapshot.tweet_id: snapshot for snapshot in snapshots}
    for item in _copy_uploads(sorted(earlier_media.keys() - current_media_ids)):
        by_tweet[earlier_media[item["id"]]].pictures.append(item | {"alt": _REMOVED_ALT})


def _copy_uploads(media_ids: Sequence[int]) -> list[dict[str, Any]]:
    """While the media service is down, all count as images, so a video is shown as its poster."""
    try:
        return _serialize_attachments(filter(None, media.get_attachments(media_ids).values()))
    except Unavailable:
        return [{"id": id, "kind": "image"} for id in media_ids]


def copy_tweets(
    originals: Sequence[Tweet],
    *,
    versions: Mapping[int, Sequence[EarlierVersion]] | None = None,
    reporter_id: int | None = None,
) -> list[Snapshot]:
    """Builds snapshots of the tweets, with their parents and quoted tweets as context.

    The context is limited to what the reporter may read. Without a reporter, it includes every
    tweet that moderators may read.
    """
    contexts = _copy_contexts(originals, reporter_id)
    return [
        Snapshot(
            tweet_id=tweet.id,
            text=_join(
                [_text_of(tweet), *_describe_versions(tweet, (versions or {}).get(tweet.id, ()))]
            ),
            is_message=not _is_open(tweet),
            pictures=_attachments_of(tweet),
            link_preview=link_previews.dump(tweet.link_preview),
            posted_at=tweet.created_at,
            context=contexts[tweet.id],
        )
        for tweet in originals
    ]


def describe(tweet: Tweet) -> str:
    return with_attachments(_text_of(tweet), _attachments_of(tweet))


def with_attachments(text: str, attachments: Iterable[Mapping[str, Any]]) -> str:
    """Adds a line with the kind and the alt text of each attachment."""
    return _join([text, *(f"({item['kind']}) {item['alt']}".strip() for item in attachments)])


def _text_of(tweet: Tweet) -> str:
    options = tweet.poll.options if tweet.poll else ()
    lines = _lines(tweet.content_warning, tweet.content, options)
    if preview := tweet.link_preview:
        lines.append(preview.describe())
    return _join(lines)


def is_by(tweet: Tweet, author_id: int) -> bool:
    return tweet.user_id == author_id and tweet.reposted_by_id is None


def is_open_to_moderators(tweet: Tweet, author_id: int) -> bool:
    """Returns whether moderators may act on this tweet of the author without a report."""
    return is_by(tweet, author_id) and _is_open(tweet)


def _is_open(tweet: Tweet) -> bool:
    return facts_of(tweet.visibility).is_open_to_moderators


def _find_blocked(ids: Collection[int], reporter_id: int) -> list[Tweet]:
    records = tweets.get_tweets(ids)
    return [tweet for tweet in records if may_report_under_block(audience_of(tweet), reporter_id)]


def list_edited(records: Iterable[Tweet]) -> list[int]:
    return [tweet.id for tweet in records if tweet.edited_at]


def _copy_contexts(
    originals: Sequence[Tweet], reporter_id: int | None
) -> dict[int, list[dict[str, Any]]]:
    """Returns copies of each tweet's parent and quoted tweet, by tweet id.

    Direct messages are left out, because moderators may read only those that the reporter selected.
    """
    ids = {id for tweet in originals for id in (tweet.parent_id, tweet.quote_of) if id}
    if reporter_id is None:
        records = tweets.get_tweets(ids)
    else:
        records = tweets.get_readable(ids, viewer_id=reporter_id)
        records += _find_blocked(ids - {tweet.id for tweet in records}, reporter_id)
    tweets_by_id = {tweet.id: tweet for tweet in records if _is_open(tweet)}
    authors = accounts.get_users({tweet.user_id for tweet in tweets_by_id.values()})

    def copy(relation: str, id: int) -> dict[str, Any]:
        if (other := tweets_by_id.get(id)) is None:
            return {"relation": relation}
        return {
            "relation": relation,
            "username": authors[other.user_id].username if other.user_id in authors else "",
            "text": describe(other),
            "posted_at": format_time(other.created_at),
        }

    return {
        tweet.id: [
            copy(relation, id)
            for relation, id in (("reply", tweet.parent_id), ("quote", tweet.quote_of))
            if id
        ]
        for tweet in originals
    }


def _describe_versions(tweet: Tweet, versions: Iterable[EarlierVersion]) -> list[str]:
    current_alts = {attachment.alt for attachment in tweet.media}
    lines = []
    for version in versions:
        lines.append(f"\nBefore edit {version.number}:")
        lines += _lines(version.content_warning, version.content, version.poll_options)
        lines += [
            f"Description: {alt}" for alt in version.descriptions if alt and alt not in current_alts
        ]
    return lines


def _lines(warning: str, content: str, options: Iterable[str]) -> list[str]:
    return [warning and f"Warning: {warning}", content, *(f"Poll: {option}" for option in options)]


def _join(lines: Iterable[str]) -> str:
    return "\n".join(filter(None, lines))


def _attachments_of(tweet: Tweet) -> list[dict[str, Any]]:
    attachments = _serialize_attachments(tweet.media)
    if tweet.link_preview and (id := tweet.link_preview.image_id):
        attachments.append({"id": id, "kind": PREVIEW_IMAGE, "alt": ""})
    return attachments


def _serialize_attachments(media: Iterable[Attachment]) -> list[dict[str, Any]]:
    return [
        {"id": item.id, "kind": item.kind, "alt": item.alt}
        | ({"name": item.name} if item.name else {})
        for item in media
    ]
