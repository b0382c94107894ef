"""Finds out whether an account has anything that a stranger must not get."""

from accounts.models import Filter, Follow, Note, PeopleList, User
from grpc_services.clients import notifications, own_data

_SECTIONS_OF_TWEETS = (
    "tweets",
    "messages",
    "received_messages",
    "drafts",
    "scheduled",
    "bookmarks",
)


def is_unused(user: User) -> bool:
    """Returns whether the account has written and received nothing. Asks tweets and notifications.

    Bookmarks, lists and muted words count as written. A follower of a locked account counts as
    having received that account's tweets.
    """
    return not (
        user.has_privileges
        or any(
            model.objects.filter(user_id=user.id).exists() for model in (Note, PeopleList, Filter)
        )
        or Follow.objects.filter(follower_id=user.id, following__locked=True).exists()
        or any(
            own_data.count("tweets", section, user_id=user.id) for section in _SECTIONS_OF_TWEETS
        )
        or notifications.was_addressed(user.id)
    )
