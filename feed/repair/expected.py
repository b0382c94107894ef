"""Computes the entries that a timeline should have, from the accounts and tweets databases."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.conf import settings

from feed.storage.reads import Timeline
from grpc_services.clients import accounts, groups, tag_follows, tweets
from grpc_services.clients.tweets import FollowedTag


@dataclass(frozen=True, slots=True, kw_only=True)
class Sources:
    """The authors, hashtags and groups whose entries a timeline holds."""

    author_ids: Sequence[int]
    tags: Sequence[FollowedTag] = ()
    group_ids: Sequence[int] = ()
    # The timeline's owner. If it is set, that user's direct messages are included.
    viewer_id: int | None = None


def sources_of(viewer_id: int) -> Sources:
    """Returns the user, the user's groups, and everyone and every hashtag that the user follows."""
    return Sources(
        author_ids=[viewer_id, *accounts.iter_following_ids(viewer_id)],
        tags=[FollowedTag(tag=tag, after_id=0) for tag in tag_follows.get_followed_tags(viewer_id)],
        group_ids=[group.id for group in groups.list_readable(viewer_id) if group.role],
        viewer_id=viewer_id,
    )


def newest_entries(sources: Sources, *, limit: int, before_id: int | None = None) -> list[int]:
    """Returns the entries below `before_id`, newest first. `limit` is 1,000 at most."""
    entries = tweets.get_author_tweets(
        sources.author_ids,
        viewer_id=sources.viewer_id,
        tags=sources.tags,
        before_id=before_id,
        limit=limit,
    )
    ids = [entry.id for entry in entries]
    if not sources.group_ids:
        return ids
    ids += groups.list_post_ids(sources.group_ids, before_id=before_id, limit=limit)
    return sorted(ids, reverse=True)[:limit]


def entries_of(author_id: int, *, viewer_id: int | None = None) -> list[int]:
    """Returns the author's newest entries for the viewer's timeline, as many as it can hold."""
    sources = Sources(author_ids=[author_id], viewer_id=viewer_id)
    return newest_entries(sources, limit=tweets.MAX_ENTRIES)


def expected_list(viewer_id: int) -> Timeline:
    """Returns the user's timeline, computed from the database instead of read from Redis."""
    entries = newest_entries(sources_of(viewer_id), limit=settings.FEED_SHOWN)
    return Timeline(entries, is_complete=len(entries) < settings.FEED_SHOWN)
