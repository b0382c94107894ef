"""Checks whether an account is unused, so that a stranger who took it over would learn nothing."""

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
    """Returns whether the account has neither created nor received any content.

    Bookmarks, lists and muted words are treated as created content. Following a locked account is
    treated as receiving its tweets. This calls the tweets and notifications services.
    """
    return not (
        user.has_privileges
        or user.two_factor
        or any(
            model.objects.filter(user_id=user.id).exists() for model in (Note, PeopleList, Filter)
        )
        or Follow.objects.filter(follower_id=user.id, following__locked=True).exists()
        or any(
            own_data.count("tweets", section, user_id=user.id) for section in _SECTIONS_OF_TWEETS
        )
        or notifications.was_addressed(user.id)
    )
