"""Checks that members who reach people on other servers have agreed to share.

Each check calls the accounts service, so callers skip it unless somebody remote is involved.
"""

from collections.abc import Collection

from django.utils.translation import gettext as _

from common.errors import Invalid
from grpc_services import permissions
from grpc_services.clients import sharing
from grpc_services.clients.tweets import Tweet


def may_leave_site(*, author_id: int, tweet_id: int) -> bool:
    """Returns whether other servers may get the tweet. The id of an unsaved tweet is 0."""
    profile = sharing.find_profile(author_id)
    return bool(profile and profile.is_sharing and not _is_older(tweet_id, profile))


def check_reaction(user_id: int, tweet: Tweet) -> None:
    """Checks a reply, like or repost. It always passes for a local tweet or a remote person."""
    if tweet.url and (profile := sharing.find_profile(user_id)):
        permissions.reach_other_servers.check(federates=profile.is_sharing)


def check_message(message: Tweet, recipient_ids: Collection[int] = ()) -> None:
    """Checks the author and the local recipients of a direct message to another server.

    That server never learns of a member who does not share, so it would show too few readers.
    """
    profiles = sharing.get_profiles([message.user_id, *recipient_ids])
    if not (author := profiles.get(message.user_id)):
        return
    permissions.reach_other_servers.check(federates=author.is_sharing)
    if _is_older(message.id, author):
        raise Invalid(
            _(
                "this message is older than your choice to share, "
                "so an edit cannot reach other servers; send a new message instead"
            )
        )
    if names := [other.user.username for other in profiles.values() if not other.is_sharing]:
        raise Invalid(
            _(
                "@%(name)s does not share with other servers, "
                "so the people there would not see who reads this message; "
                "write to them separately"
            )
            % {"name": min(names)}
        )


def _is_older(tweet_id: int, author: sharing.LocalProfile) -> bool:
    return 0 < tweet_id <= author.sharing_start_id
