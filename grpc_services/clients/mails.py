"""Asks the accounts service to send mail, because only it knows the users' e-mail addresses."""

from common.tokens.vote_links import VoteLink
from grpc_services.clients import accounts
from grpc_services.rpcs import rpc


@rpc(accounts.SERVICE, idempotent=False)
def warn_of_deletion(*, user_id: int) -> None:
    """Tells the user that a rule for automatic deletion is being set."""


@rpc(accounts.SERVICE, idempotent=False)
def mail_appeal_result(*, user_id: int, is_granted: bool) -> None:
    """Tells the user whether moderators have granted their appeal."""


@rpc(accounts.SERVICE, idempotent=True)
def mail_unread(
    *, user_id: int, notification_id: int, has_mentions: bool, has_messages: bool
) -> None:
    """Queues the mail, unless there was one for this notification or a newer one.

    Raises `TooMany` if the user has had such a mail within the last 55 minutes.
    """


@rpc(accounts.SERVICE, idempotent=True)
def find_link_owner(link: VoteLink) -> str | None:
    """Returns the member's name, if the link still fits their address, sessions and account."""
