"""Asks the accounts service to send mail, because only it knows the users' e-mail addresses."""

from grpc_services.clients import accounts
from grpc_services.clients.calls import call
from grpc_services.generated import user_service_pb2 as pb


def warn_of_deletion(*, user_id: int) -> None:
    request = pb.WarnOfDeletionReq(user_id=str(user_id))
    call(accounts.stub().WarnOfDeletion, request, accounts.SERVICE)


def mail_appeal_result(*, user_id: int, is_granted: bool) -> None:
    request = pb.MailAppealResultReq(user_id=str(user_id), is_granted=is_granted)
    call(accounts.stub().MailAppealResult, request, accounts.SERVICE)


def mail_unread(
    *, user_id: int, notification_id: int, has_mentions: bool, has_messages: bool
) -> None:
    """Queues the mail, unless there was one for this notification or a newer one."""
    request = pb.MailUnreadReq(
        user_id=str(user_id),
        notification_id=str(notification_id),
        has_mentions=has_mentions,
        has_messages=has_messages,
    )
    call(accounts.stub().MailUnread, request, accounts.SERVICE)
