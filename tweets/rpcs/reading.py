"""The calls that read tweets, their earlier versions, and what users did with them."""

from collections.abc import Collection
from typing import get_args

from django.db.models import Q

from common.http.pagination import Page
from grpc_services.clients import (
    drafts,
    groups,
    links,
    participants,
    public_entries,
    tweets,
    versions,
)
from grpc_services.clients.calls import MAX_IDS
from grpc_services.clients.tweets import (
    MAX_BOOKMARKED_IDS,
    MAX_INVOLVED_USERS,
    MAX_TAGS,
    Entry,
    FollowedTag,
    Reaction,
    ReactionKind,
    Tweet,
)
from grpc_services.clients.versions import EarlierVersion
from grpc_services.requests import check_no_nul, check_option, check_size
from messaging.pairing.databases import get_site
from tweets import selectors
from tweets.selectors import drafts as draft_selectors
from tweets.selectors import groups as group_selectors
from tweets.selectors.groups import list_for_digest
from tweets.selectors.listings import public_with_replies
from tweets.selectors.polls import find_voters_of_any_round, list_votes
from tweets.selectors.versions import (
    descriptions_of,
    find_earlier_media,
    list_earlier_versions,
    readable_by,
)
from tweets.text.links import get_links

drafts.find_drafted_media.implement(draft_selectors.find_drafted_media)
drafts.find_failed.implement(draft_selectors.find_failed)
groups.find_likes.implement(group_selectors.find_likes)
groups.find_unread.implement(group_selectors.find_unread)
groups.list_pinned_ids.implement(group_selectors.list_pinned_ids)
groups.list_post_ids.implement(group_selectors.list_post_ids)
links.get_links.implement(get_links)
tweets.find_marks.implement(selectors.find_marks)
tweets.find_root_ids.implement(selectors.find_root_ids)
tweets.find_thread_mutes.implement(selectors.find_thread_mutes)
tweets.get_readable.implement(selectors.get_readable)
tweets.get_tweets.implement(selectors.get_tweets)
tweets.list_batch.implement(selectors.list_tweets)


@tweets.get_tweets_by_media.implement
def get_tweets_by_media(media_ids: Collection[int]) -> list[Tweet]:
    return selectors.get_tweets(selectors.find_ids_by_media(media_ids))


@tweets.list_entries.implement
def list_entries(
    author_ids: Collection[int],
    *,
    viewer_id: int | None,
    tags: Collection[FollowedTag],
    before_id: int | None,
    limit: int,
) -> list[Entry]:
    check_size("tags", tags, MAX_TAGS)
    check_no_nul("tags.tag", (followed_tag.tag for followed_tag in tags))
    return selectors.list_entries(
        author_ids, viewer_id=viewer_id, tags=tags, before_id=before_id, limit=limit
    )


@public_entries.get_author_ids.implement
def get_author_ids(*, before_id: int, limit: int) -> dict[int, int]:
    return public_with_replies(before_id, limit)


@tweets.get_site_id.implement
def get_site_id() -> tuple[str, bool]:
    site = get_site("tweets")
    return site.id, site.began_empty


@tweets.get_bookmarked_ids.implement
def get_bookmarked_ids(user_id: int) -> list[int]:
    return selectors.list_bookmarked_ids(user_id, limit=MAX_BOOKMARKED_IDS)


@tweets.find_undone.implement
def find_undone(reactions: Collection[Reaction], *, kind: ReactionKind) -> set[Reaction]:
    check_option("kind", kind, get_args(ReactionKind))
    return selectors.find_undone(kind, reactions)


participants.list_votes.implement(list_votes)
groups.list_for_digest.implement(list_for_digest)


@participants.get_voter_ids.implement
def get_voter_ids(tweet_id: int, *, after_id: int = 0, were_reset: bool = False) -> Page[int]:
    return selectors.list_voter_ids(
        tweet_id, after_id=after_id, limit=MAX_IDS, were_reset=were_reset
    )


@participants.get_involved_ids.implement
def get_involved_ids(
    tweet_id: int, *, before_id: int, limit: int = MAX_INVOLVED_USERS
) -> Page[int]:
    return selectors.list_involved_ids(tweet_id, before_id=before_id, limit=limit)


@participants.find_involved_ids.implement
def find_involved_ids(user_ids: Collection[int], *, tweet_id: int, before_id: int) -> set[int]:
    return {
        *selectors.find_involved_ids(tweet_id, among=user_ids, before_id=before_id),
        *find_voters_of_any_round(tweet_id, among=user_ids),
    }


@versions.get_earlier_versions.implement
def get_earlier_versions(
    tweet_ids: Collection[int], *, viewer_id: int | None
) -> dict[int, list[EarlierVersion]]:
    versions_by_tweet: dict[int, list[EarlierVersion]] = {}
    for number, row in list_earlier_versions(_match_versions(tweet_ids, viewer_id)):
        version = EarlierVersion(
            number=number,
            content=row.content,
            content_warning=row.content_warning,
            poll_options=tuple(row.poll_options.splitlines()),
            descriptions=descriptions_of(row),
        )
        versions_by_tweet.setdefault(row.tweet_id, []).append(version)
    return versions_by_tweet


@versions.get_earlier_media.implement
def get_earlier_media(tweet_ids: Collection[int], *, viewer_id: int | None) -> dict[int, int]:
    return find_earlier_media(_match_versions(tweet_ids, viewer_id))


def _match_versions(tweet_ids: Collection[int], viewer_id: int | None) -> Q:
    """Matches the versions that the viewer may read, or all versions if there is no viewer."""
    if viewer_id is None:
        return Q(tweet_id__in=tweet_ids)
    return readable_by(selectors.get_readable(tweet_ids, viewer_id=viewer_id), viewer_id)
