"""The calls by which other services send mail."""

from accounts.models import User
from accounts.selectors.broadcasts import select_with_mailbox
from accounts.services import mailing
from common.tokens.vote_links import VoteLink
from grpc_services.clients import mails


@mails.warn_of_deletion.implement
def warn_of_deletion(*, user_id: int) -> None:
    for user in User.objects.local().filter(id=user_id):
        mailing.warn_owner("auto_deletion", user)


@mails.mail_appeal_result.implement
def mail_appeal_result(*, user_id: int, is_granted: bool) -> None:
    for user in User.objects.local().filter(id=user_id, left_at=None):
        mailing.warn_owner("appeal_granted" if is_granted else "appeal_refused", user)


@mails.find_link_owner.implement
def find_link_owner(link: VoteLink) -> str | None:
    user = select_with_mailbox().filter(id=link.user_id, session_epoch=link.epoch).first()
    return (user.display_name or user.username) if user and link.is_for(user.email) else None


@mails.mail_unread.implement
def mail_unread(
    *, user_id: int, notification_id: int, has_mentions: bool, has_messages: bool
) -> None:
    if kind := mailing.UNREAD_KINDS.get((has_mentions, has_messages)):
        mailing.queue_unread_mail(kind, user_id=user_id, notification_id=notification_id)
