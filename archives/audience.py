"""Decides who may read imported tweets. An import never adds a reader.

"Public" and "followers" name other people on another site or account, so a tweet's visibility
counts only together with its `Source`. A fact that the file omits counts as the stricter one.
"""

from typing import NamedTuple

from django.conf import settings
from django.utils.translation import gettext as _

from grpc_services.domain.constants import FOLLOWERS, MENTIONED, PUBLIC, VISIBILITIES, narrowest


class Source(NamedTuple):
    """The site and the account that an archive comes from. None means that it does not say."""

    has_visibility: bool = True
    was_members_only: bool | None = None
    was_locked: bool | None = None


def explain_needed_choice(source: Source) -> str:
    """Returns why the member must choose the visibility, or "" if the archive's can be kept."""
    if not source.has_visibility:
        return _(
            "is needed, because X's file does not say whether your tweets were protected: "
            "choose who may see them, such as public or followers"
        )
    if not _may_reach_strangers(source):
        return ""
    if source.was_members_only:
        return _(
            "is needed, because the archive comes from a members-only site, and this site is "
            "public: choose who may see your tweets, such as public or followers"
        )
    return _(
        "is needed, because the file does not say whether its site was only for members: "
        "choose who may see your tweets, such as public or followers"
    )


def choose_visibility(
    archived: str | None, chosen: str | None, source: Source, *, is_locked: bool
) -> str:
    """Returns the narrower of the archived and the chosen visibility.

    Without a choice, a locked account's tweets are for its followers, like its new tweets. Only a
    tweet that an account has published despite its lock stays public.
    """
    if not chosen:
        is_newly_locked = is_locked and not source.was_locked
        is_unsure = not archived or _may_reach_strangers(source)
        chosen = FOLLOWERS if is_newly_locked or is_unsure else PUBLIC
    archived = archived or chosen
    return narrowest(archived if archived in VISIBILITIES else MENTIONED, chosen)


def needs_lock(visibility: str, source: Source, *, was_local_only: bool) -> bool:
    """Returns whether following an open account would show the tweet to somebody new."""
    was_open_to_all = source.was_locked is False and not _may_reach_strangers(source)
    return visibility == FOLLOWERS and (was_local_only or not was_open_to_all)


def _may_reach_strangers(source: Source) -> bool:
    """Returns whether this site may have readers whom the archive's site kept out."""
    return not settings.MEMBERS_ONLY and source.was_members_only is not False
