"""Copies a profile or tweets, as evidence for moderators."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any

from common.errors import NotFound, Unavailable
from common.times import format_time
from grpc_services import link_previews
from grpc_services.clients import accounts, media, tweets
from grpc_services.clients.media import Attachment
from grpc_services.clients.tweets import MENTIONED, Tweet
from grpc_services.clients.versions import EarlierVersion, get_earlier_media, get_earlier_versions
from hydration.visibility import audience_of, may_report_under_block
from moderation.models import Snapshot

# The kind of a copied picture that is no upload of the author.
PREVIEW_IMAGE = "image of the link preview"
# It stands for the description, which the copied versions have.
_REMOVED = "removed by an edit"


def copy_profile(user: accounts.User) -> Snapshot:
    fields = [f"{name}: {value}" for name, value in user.fields]
    lines = [user.display_name, user.bio, user.website, user.location, *fields]
    pictures = _list_pictures(filter(None, (user.avatar, user.header)))
    return Snapshot(tweet_id=None, text=_join(lines), pictures=pictures)


def copy_reported(ids: Collection[int], *, author_id: int, reporter_id: int) -> list[Snapshot]:
    """Gives one error for a missing, a hidden and another author's tweet."""
    readable = tweets.get_readable(ids, viewer_id=reporter_id)
    blocked = _find_blocked(set(ids) - {tweet.entry_id for tweet in readable}, reporter_id)
    reported = [*readable, *blocked]
    if sum(is_by(tweet, author_id) for tweet in reported) < len(ids):
        problem = "must be tweets of this user that you can see, or could see before a block"
        raise NotFound("there is no such tweet", fields={"tweet_ids": [problem]})
    versions = get_earlier_versions(list_edited(readable), viewer_id=reporter_id)
    versions |= get_earlier_versions(list_edited(blocked), viewer_id=None)
    earlier = get_earlier_media(list_edited(readable), viewer_id=reporter_id)
    earlier |= get_earlier_media(list_edited(blocked), viewer_id=None)
    snapshots = copy_tweets(reported, versions=versions, reporter_id=reporter_id)
    shown = {attachment.id for tweet in reported for attachment in tweet.media}
    by_tweet = {snapshot.tweet_id: snapshot for snapshot in snapshots}
    for id, kind in _find_kinds(sorted(earlier.keys() - shown)).items():
        by_tweet[earlier[id]].pictures.append({"id": id, "kind": kind, "alt": _REMOVED})
    return snapshots


def _find_kinds(media_ids: Sequence[int]) -> dict[int, str]:
    """While media is down, all count as images. Moderators then see the poster of a video."""
    try:
        return {id: one.kind for id, one in media.get_attachments(media_ids).items() if one}
    except Unavailable:
        return dict.fromkeys(media_ids, "image")


def copy_tweets(
    copied: Sequence[Tweet],
    *,
    versions: Mapping[int, Sequence[EarlierVersion]] | None = None,
    reporter_id: int | None = None,
) -> list[Snapshot]:
    """Without a reporter, the context has every tweet that moderators may read."""
    contexts = _copy_contexts(copied, reporter_id)
    return [
        Snapshot(
            tweet_id=tweet.id,
            text=_join(
                [_text_of(tweet), *_describe_versions(tweet, (versions or {}).get(tweet.id, ()))]
            ),
            is_message=tweet.visibility == MENTIONED,
            pictures=_pictures_of(tweet),
            link_preview=link_previews.dump(tweet.link_preview),
            posted_at=tweet.created_at,
            context=contexts[tweet.id],
        )
        for tweet in copied
    ]


def describe(tweet: Tweet) -> str:
    return with_attachments(_text_of(tweet), _pictures_of(tweet))


def with_attachments(text: str, pictures: Iterable[Mapping[str, Any]]) -> str:
    """Adds a line with the kind and the description of each."""
    return _join([text, *(f"({one['kind']}) {one['alt']}".strip() for one in pictures)])


def _text_of(tweet: Tweet) -> str:
    options = tweet.poll.options if tweet.poll else ()
    lines = _lines(tweet.content_warning, tweet.content, options)
    if preview := tweet.link_preview:
        lines.append(preview.describe())
    return _join(lines)


def is_by(tweet: Tweet, author_id: int) -> bool:
    return tweet.user_id == author_id and tweet.reposted_by_id is None


def is_open_to_moderators(tweet: Tweet, author_id: int) -> bool:
    """Without a report, they read and act on all that the author wrote but direct messages."""
    return is_by(tweet, author_id) and tweet.visibility != MENTIONED


def _find_blocked(ids: Collection[int], reporter_id: int) -> list[Tweet]:
    found = tweets.get_tweets(ids)
    return [tweet for tweet in found if may_report_under_block(audience_of(tweet), reporter_id)]


def list_edited(found: Iterable[Tweet]) -> list[int]:
    return [tweet.id for tweet in found if tweet.edited_at]


def _copy_contexts(
    copied: Sequence[Tweet], reporter_id: int | None
) -> dict[int, list[dict[str, Any]]]:
    """Leaves out direct messages, because moderators read only those that the reporter chose."""
    ids = {id for tweet in copied for id in (tweet.parent_id, tweet.quote_of) if id}
    if reporter_id is None:
        found = tweets.get_tweets(ids)
    else:
        found = tweets.get_readable(ids, viewer_id=reporter_id)
        found += _find_blocked(ids - {tweet.id for tweet in found}, reporter_id)
    shown = {tweet.id: tweet for tweet in found if tweet.visibility != MENTIONED}
    authors = accounts.get_users({tweet.user_id for tweet in shown.values()})

    def copy(relation: str, id: int) -> dict[str, Any]:
        if (other := shown.get(id)) is None:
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
        for tweet in copied
    }


def _describe_versions(tweet: Tweet, versions: Iterable[EarlierVersion]) -> list[str]:
    current = {attachment.alt for attachment in tweet.media}
    lines = []
    for version in versions:
        lines.append(f"\nBefore edit {version.number}:")
        lines += _lines(version.content_warning, version.content, version.poll_options)
        lines += [
            f"Description: {alt}" for alt in version.descriptions if alt and alt not in current
        ]
    return lines


def _lines(warning: str, content: str, options: Iterable[str]) -> list[str]:
    return [warning and f"Warning: {warning}", content, *(f"Poll: {one}" for one in options)]


def _join(lines: Iterable[str]) -> str:
    return "\n".join(filter(None, lines))


def _pictures_of(tweet: Tweet) -> list[dict[str, Any]]:
    pictures = _list_pictures(tweet.media)
    if tweet.link_preview and (id := tweet.link_preview.image_id):
        pictures.append({"id": id, "kind": PREVIEW_IMAGE, "alt": ""})
    return pictures


def _list_pictures(media: Iterable[Attachment]) -> list[dict[str, Any]]:
    return [{"id": one.id, "kind": one.kind, "alt": one.alt} for one in media]
