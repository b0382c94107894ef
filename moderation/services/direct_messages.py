"""Lets a superuser read the direct messages that an account has sent."""

from common.database.transactions import atomic
from common.http.pagination import Page
from grpc_services.clients import own_data
from grpc_services.clients.own_data import Row
from moderation import permissions
from moderation.log_texts import Facts
from moderation.permissions import Moderator
from moderation.services.cases import log, open_case


def open_messages(
    moderator: Moderator, *, user_id: int, username: str, reason: str, after_id: int | None
) -> Page[Row]:
    """Logs the access and returns a page of messages, oldest first. The user is not notified."""
    permissions.open_messages.check(moderator)
    page = own_data.get_page("tweets", "messages", user_id=user_id, after_id=after_id)
    facts = Facts(num_shown=len(page.items))
    if page.items:
        facts |= {"first_id": str(page.items[0]["id"]), "last_id": str(page.items[-1]["id"])}
    with atomic("moderation"):
        open_case(user_id, username)  # the log's admin page reads the username from the case
        log(
            "open_messages",
            reason,
            facts=facts,
            moderator=moderator.username,
            user_id=user_id,
            notifies=False,
        )
    return page
