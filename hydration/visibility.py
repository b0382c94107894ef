"""Decides who may see a tweet, and which tweets a viewer's timelines leave out.

All code that shows tweets uses `People`. The rules do not perform I/O, so callers load the users,
relations and groups first. `hydration.read` raises `Unavailable` if it cannot load one of them, so
no rule is applied to an unknown author or relation. A group that is not loaded admits nobody.
"""

import math
from collections.abc import Collection, Iterable
from dataclasses import dataclass, field
from typing import NamedTuple

import orjson

from grpc_services.clients.accounts import Relation
from grpc_services.clients.groups import Group
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.audiences import facts_of

_UNKNOWN = b"null"
_LIMITED_SUFFIX = b',"limited":true}'  # the end of a limited author's JSON
_SEARCH_MARK = b',"hides_from_search":true'  # a name cannot have it, because JSON escapes quotes
NO_RELATION = Relation()


class Audience(NamedTuple):
    """The readers of a restricted tweet: those of a group, or else its author and these users."""

    includes_followers: bool = False
    recipient_ids: Collection[int] = ()
    group_id: int | None = None

    @property
    def is_message(self) -> bool:
        return self.group_id is None and not self.includes_followers


# The audience of an unknown visibility. No group has this id, so not even the author is a reader.
NOBODY = Audience(group_id=0)


def audience_of(tweet: Tweet) -> Audience | None:
    """Returns the tweet's audience, or None if the tweet is not restricted."""
    facts = facts_of(tweet.visibility)
    if facts.is_unrestricted:
        return None
    if not facts.admits_recipients:
        return Audience(group_id=tweet.group_id) if tweet.group_id else NOBODY
    return Audience(facts.reaches_followers, tweet.recipient_ids)


def may_report_under_block(audience: Audience | None, reporter_id: int) -> bool:
    """Allows reporting a tweet despite a block if it is unrestricted, or addresses the reporter.

    Direct messages follow `People.may_still_read` instead.
    """
    return audience is None or (
        audience.includes_followers and reporter_id in audience.recipient_ids
    )


def is_listed(is_limited: bool, relation: Relation) -> bool:
    """Returns whether search, public lists and hashtags may show an account to a viewer.

    A limited account appears there only for its followers. It remains visible on its profile, in
    threads and in other users' reposts. Trends and the search index do not depend on a viewer, so
    they omit it for everybody.
    """
    return not is_limited or relation.following


def may_show_linked(*, of_viewer: Relation, of_linker: Relation) -> bool:
    """Returns whether a linked tweet, which the viewer may see, is embedded like a quote.

    The arguments are the relations of the viewer and of the link's author to the linked tweet's
    author. A block between the two authors prevents embedding, just as it prevents quoting.
    """
    return not of_viewer.muting and not of_linker.is_blocked


@dataclass(slots=True)
class People:
    """The authors and other users of some tweets, and one viewer's relations to them."""

    viewer_id: int | None = None  # None is an anonymous viewer
    users: dict[int, bytes | None] = field(default_factory=dict)  # JSON; None if gone
    relations: dict[int, Relation] = field(default_factory=dict)  # by user id
    groups: dict[int, Group] = field(default_factory=dict)  # loaded, and readable for the viewer

    def may_see(
        self,
        audience: Audience | None,
        *,
        author_id: int,
        reposter_id: int | None = None,
        is_private_repost: bool = False,
    ) -> bool:
        """Returns whether the viewer may see a tweet, either directly or as somebody's repost."""
        if not self._may_see_user(author_id):
            return False
        if reposter_id is not None and not self._may_see_repost(
            reposter_id, author_id, is_private_repost
        ):
            return False
        if audience is None:
            return True
        if audience.group_id is not None:  # this applies to the author too, who may have left
            return audience.group_id in self.groups
        if self.viewer_id == author_id or self.viewer_id in audience.recipient_ids:
            return True
        return audience.includes_followers and self._relation(author_id).following

    def may_still_read(self, audience: Audience | None, *, author_id: int) -> bool:
        """Returns whether the viewer may read a received direct message despite any block.

        This only lets the viewer read and report it: in its chat, by its id, and in an export.
        """
        if audience is None or not audience.is_message or self.is_gone(author_id):
            return False
        return self.viewer_id in audience.recipient_ids

    def left_out_until(self, user_ids: Iterable[int]) -> float:
        """Returns the Unix time until which timelines hide a tweet that involves these users.

        The users are its author, reposter and quoted author. 0 means that the tweet is not hidden,
        and infinity that it is hidden indefinitely.
        """
        return max(map(self._hidden_until, user_ids))

    def is_listed(self, author_id: int) -> bool:
        """Applies the function `is_listed` for this viewer, who always sees their own account."""
        is_own = self.viewer_id == author_id
        return is_own or is_listed(self.is_limited(author_id), self._relation(author_id))

    def is_limited(self, user_id: int) -> bool:
        return self.json_of(user_id).endswith(_LIMITED_SUFFIX)

    def hides_from_search(self, user_id: int) -> bool:
        """Returns whether only the user may find their tweets by search."""
        return _SEARCH_MARK in self.json_of(user_id)

    def may_list_reposts(self, user_id: int, *, is_private: bool = False) -> bool:
        """Returns whether the viewer may see the user's reposts.

        A private repost, and those of a locked account, are visible only to it and its followers.
        """
        if user_id == self.viewer_id or self.follows(user_id):
            return True
        user = orjson.loads(self.json_of(user_id))
        return user is not None and not (user["locked"] or is_private)

    def may_name_reposter(self, user_id: int, *, author_id: int, is_private: bool) -> bool:
        """Returns whether the viewer may learn that this user reposted the author's tweet.

        The author always may, because notifications reveal the reposters anyway.
        """
        return self.viewer_id == author_id or self.may_list_reposts(user_id, is_private=is_private)

    def filters_words_of(self, author_id: int) -> bool:
        """Returns whether the viewer has muted words and is not the author of the tweet."""
        return author_id != self.viewer_id and self._relation(author_id).filtering

    def hides_reposts_of(self, user_id: int) -> bool:
        relation = self._relation(user_id)
        return relation.following and relation.hides_reposts

    def is_on_exclusive_list(self, user_id: int) -> bool:
        """Returns whether the viewer's Home leaves the user out. It always has their own tweets."""
        return user_id != self.viewer_id and self._relation(user_id).on_exclusive_list

    def follows(self, user_id: int) -> bool:
        return self._relation(user_id).following

    def is_blocked(self, user_id: int) -> bool:
        """Returns whether the viewer blocks the user, or is blocked."""
        return self._relation(user_id).is_blocked

    def is_gone(self, user_id: int) -> bool:
        """Returns whether the user is suspended or has no account."""
        return self.users.get(user_id, _UNKNOWN) is None

    def json_of(self, user_id: int) -> bytes:
        """Returns an author's JSON, which is null for a user who is unknown or has no account."""
        return self.users.get(user_id) or _UNKNOWN

    def _may_see_user(self, user_id: int) -> bool:
        return not self.is_gone(user_id) and not self._relation(user_id).is_blocked

    def _may_see_repost(self, reposter_id: int, author_id: int, is_private: bool) -> bool:
        if not self._may_see_user(reposter_id):
            return False
        return self.may_name_reposter(reposter_id, author_id=author_id, is_private=is_private)

    def _hidden_until(self, user_id: int) -> float:
        relation = self._relation(user_id)
        if relation.is_blocked:
            return math.inf
        if not relation.muting:
            return 0.0
        return relation.muted_until.timestamp() if relation.muted_until else math.inf

    def _relation(self, user_id: int) -> Relation:
        return self.relations.get(user_id, NO_RELATION)
