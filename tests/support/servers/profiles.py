"""The habits of real servers, as their sources, manuals and bug reports describe them."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any


@dataclass(frozen=True)
class Profile:
    name: str
    has_shared_inbox: bool = True
    has_inboxes_elsewhere: bool = False
    # A person's inbox responds with 403 to everything from somebody whom that person blocks.
    refuses_the_blocked: bool = False
    ignores_late_reject: bool = False
    # It ignores every `Reject` and `Block`, and shows a post in its shared inbox to everybody who
    # has asked to follow. A person's own inbox serves only that person.
    ignores_endings: bool = False
    # It applies activities after its 202, in parallel. The mock loses every such race.
    works_side_by_side: bool = False
    # It sends a `Reject` under an id of its own whenever an accepted follow of its person ends.
    makes_up_follow_ids: bool = False
    # It sends an `Undo` or a `Reject` for each follow that a `Reject` or a `Block` has ended.
    reports_ended_follows: bool = False
    # A second follow or like has the id of the first.
    reuses_ids: bool = False
    # Its times have whole seconds, so a quick edit's `updated` equals `published`.
    has_whole_seconds: bool = False
    # Its signatures name the actor in place of the key.
    signs_as_actor: bool = False
    # `inReplyTo` has the URL of a post's page, and the reply has no `Mention`.
    replies_to_pages: bool = False
    # Its people post in a `Group`, which is followed, and which wraps their activities.
    has_communities: bool = False
    forwards_replies: bool = False
    # It serves an actor or a post unchanged for this long after anybody's request.
    cache_duration: timedelta = timedelta()
    # Each post for followers has the signed header `Collection-Synchronization`.
    synchronizes_followers: bool = False
    lists_replies: bool = False
    # The activities in an outbox have only the ids of their posts.
    lists_only_ids: bool = False
    has_polls: bool = False
    # One `Create` has all the choices of a ballot.
    lists_choices: bool = False
    # Its polls have `votersCount`, and keep `endTime` when they are closed.
    counts_voters: bool = True
    can_quote: bool = False
    # It asks before it quotes, and responds to such requests with a stamp.
    asks_to_quote: bool = False
    can_follow: bool = True
    can_block: bool = True
    can_move: bool = False
    post_type: str = "Note"
    # the properties of a post with a content warning
    warning: Mapping[str, Any] = field(
        default_factory=lambda: {"sensitive": True, "summary": "spoilers"}
    )

    def __str__(self) -> str:
        return self.name


MASTODON = Profile(
    "Mastodon",
    works_side_by_side=True,
    reports_ended_follows=True,
    forwards_replies=True,
    cache_duration=timedelta(minutes=3),
    synchronizes_followers=True,
    lists_replies=True,
    has_polls=True,
    can_quote=True,
    asks_to_quote=True,
    can_move=True,
    warning={"sensitive": True, "summary": "<spoilers>"},
)
GOTOSOCIAL = Profile(
    "GoToSocial",
    has_shared_inbox=False,
    refuses_the_blocked=True,
    ignores_late_reject=True,
    has_whole_seconds=True,
    lists_replies=True,
    lists_only_ids=True,
    has_polls=True,
    can_move=True,
    lists_choices=True,
)
MISSKEY = Profile(
    "Misskey",
    makes_up_follow_ids=True,
    has_polls=True,
    can_move=True,
    counts_voters=False,
    can_quote=True,
    warning={"sensitive": True, "summary": "\u200b"},
)
LEMMY = Profile(
    "Lemmy",
    has_communities=True,
    can_follow=False,
    can_block=False,
    post_type="Page",
    warning={"sensitive": True},
)
PIXELFED = Profile("Pixelfed", reuses_ids=True)
PEERTUBE = Profile(
    "PeerTube", signs_as_actor=True, can_follow=False, can_block=False, post_type="Video"
)
WORDPRESS = Profile(
    "WordPress",
    has_shared_inbox=False,
    has_inboxes_elsewhere=True,
    replies_to_pages=True,
    can_block=False,
    post_type="Article",
)
SNAC = Profile("snac", ignores_endings=True, can_block=False)
PROFILES = (MASTODON, GOTOSOCIAL, MISSKEY, LEMMY, PIXELFED, PEERTUBE, WORDPRESS, SNAC)
