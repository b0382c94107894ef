"""The rules for acting on tweets.

Callers check first whether the user may see the tweet (`hydration.visibility`): nobody can act on a
hidden tweet.
"""

from collections.abc import Container, Mapping

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.errors import Forbidden, Invalid, no_such
from common.permissions import Decision, Rule
from grpc_services.clients.accounts import Relation
from grpc_services.clients.contacts import Contact
from grpc_services.clients.tweets import FOLLOWERS, PUBLIC, UNLISTED, StoredVisibility, Visibility
from grpc_services.domain.constants import EVERYONE, MENTIONED, narrowest

# Actions that the admin offers to staff, by model. Each also requires the Django permission.
STAFF_MAY: Mapping[str, Container[str]] = {
    "tweet": {"view", "delete"},  # staff never edit a user's words
    "like": {"view"},
    "hiddentrend": {"view", "add", "delete"},
    "hiddentrendingtweet": {"view", "add", "delete"},
}
# Hiding trends reuses this Django permission, because existing moderator groups already have it.
HIDE_TRENDS_PERMISSION = "tweets.delete_tweet"


@Rule
def delete_tweet(*, user_id: int, author_id: int) -> Decision:
    return user_id == author_id or Forbidden(_("only its author may delete a tweet"))


@Rule
def add_first_media(*, is_marked_by_moderator: bool) -> Decision:
    """Refuses to add media to a text-only tweet that a moderator has marked as sensitive.

    Otherwise the mark would hide the new media instead of the text.
    """
    return not is_marked_by_moderator or Forbidden(
        _("a moderator marked this text as sensitive, so you cannot add media to it")
    )


@Rule
def unmark_sensitive(*, by_moderator: bool) -> Decision:
    """Lets authors clear the `sensitive` flag, unless a moderator has set it."""
    return not by_moderator or Forbidden.of_field(
        "sensitive", _("was set by a moderator; you can appeal against that in the settings")
    )


@Rule
def edit_tweet(*, user_id: int, author_id: int) -> Decision:
    return user_id == author_id or Forbidden(_("only its author may edit a tweet"))


@Rule
def edit_message(*, is_under_block: bool) -> Decision:
    """Refuses to edit a direct message if there is a block between its author and a recipient.

    The recipient may need the message as evidence.
    """
    return not is_under_block or Forbidden(
        _("this message can no longer be changed, but you can delete it")
    )


@Rule
def send_message(*, recipient: Contact, has_written: bool) -> Decision:
    """Decides whether a direct message may be sent to the recipient.

    `has_written` says whether the recipient has already written in this chat.
    """
    if recipient.is_gone or recipient.blocked_at:
        return False
    return has_written or not recipient.refuses_new_chats


@Rule
def use_draft(*, user_id: int, author_id: int) -> Decision:
    """Lets only the author read, change, post or delete a draft, or learn that it exists."""
    return user_id == author_id or no_such("draft")


@Rule
def pin_tweet(*, user_id: int, author_id: int) -> Decision:
    return user_id == author_id or Forbidden(_("only its author may pin a tweet"))


@Rule
def pin_to_profile(*, is_in_group: bool) -> Decision:
    return not is_in_group or Invalid(_("a tweet in a group cannot be pinned to a profile"))


@Rule
def pin_in_group(*, is_leader: bool) -> Decision:
    return is_leader or Forbidden(_("only the leaders of this group can pin its tweets"))


@Rule
def vote(*, user_id: int, author_id: int) -> Decision:
    return user_id != author_id or Forbidden(_("you cannot vote in your own poll"))


@Rule
def vote_from_elsewhere(*, is_remote_poll: bool, shows_voters: bool) -> Decision:
    """Lets remote people vote in our secret polls. No other server warns that a vote is public."""
    return not (is_remote_poll or shows_voters) or Forbidden(
        _("only members may vote in this poll")
    )


@Rule
def pin_one_more(*, num_pinned: int, limit: int) -> Decision:
    return num_pinned < limit or Invalid(
        _("at most %(limit)s tweets can be pinned; unpin one first") % {"limit": limit}
    )


@Rule
def share_tweet(*, user_id: int, author_id: int, visibility: StoredVisibility) -> Decision:
    """Decides whether a user may repost or quote a tweet, which shows it to their followers."""
    if visibility in (PUBLIC, UNLISTED):
        return True
    if user_id == author_id and visibility == FOLLOWERS:
        return True
    return Forbidden(_("this tweet is not for everyone, so it can be neither reposted nor quoted"))


_REPLY_REFUSALS = {
    "followers": gettext_lazy(
        "this thread takes replies only from its author's followers and the people it mentions"
    ),
    "following": gettext_lazy(
        "this thread takes replies only from the people whom its author follows or mentions"
    ),
    "mentioned": gettext_lazy(
        "this thread takes replies only from the people whom its first tweet mentions"
    ),
}


@Rule
def reply_in_thread(
    *, policy: str, is_author: bool, is_mentioned: bool, relation: Relation
) -> Decision:
    """Applies the policy of a thread's first tweet. `relation` is the replier's to its author."""
    if policy == EVERYONE or is_author:
        return True
    fits = {"followers": relation.following, "following": relation.followed_by}.get(policy, False)
    if (fits or is_mentioned) and not relation.is_blocked:
        return True
    return Forbidden(str(_REPLY_REFUSALS[policy]))


@Rule
def reply_without_first_tweet(*, is_closed: bool) -> Decision:
    return not is_closed or Forbidden(
        _("this thread is closed, because its first tweet was deleted")
    )


@Rule
def quote_tweet(*, policy: str, is_author: bool, relation: Relation) -> Decision:
    if policy == EVERYONE or is_author:
        return True
    if policy != "followers":
        return Forbidden(_("the author lets nobody quote this tweet"))
    is_follower = relation.following and not relation.is_blocked
    return is_follower or Forbidden(_("only the author's followers may quote this tweet"))


@Rule
def control_tweet(*, user_id: int, author_id: int) -> Decision:
    """Decides whether a user may change a tweet's policies, or detach it from a quote."""
    return user_id == author_id or Forbidden(_("only its author decides about replies and quotes"))


@Rule
def store_remote_post(*, is_wanted: bool, reaches_member: bool, visibility: Visibility) -> Decision:
    """Keeps other servers from filling the site with posts that nobody here would read."""
    return reaches_member or (is_wanted and visibility != MENTIONED)


@Rule
def store_requested_quote(*, is_requested: bool, is_accepted: bool) -> Decision:
    """Keeps out the post of a refused request to quote, because its server may never publish it."""
    return is_accepted or not is_requested


@Rule
def join_remote_reply(*, visibility: Visibility, mentions_parent_author: bool) -> Decision:
    """Decides whether a reply from another server joins its parent.

    Here the parent's author reads every reply. Elsewhere a restricted reply can leave them out.
    """
    return visibility in (PUBLIC, UNLISTED) or mentions_parent_author


@Rule
def embed_in_remote_post(*, visibility: StoredVisibility) -> Decision:
    """Keeps a restricted tweet out of a remote quote, even out of its own author's."""
    return visibility in (PUBLIC, UNLISTED)


@Rule
def edit_remote_post(*, visibility: Visibility, new_visibility: Visibility) -> Decision:
    """Refuses a version that is meant for fewer readers, because a post keeps its visibility."""
    return (
        new_visibility in (PUBLIC, UNLISTED) or narrowest(visibility, new_visibility) == visibility
    )
