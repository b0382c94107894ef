"""The choice of mail about unread notifications."""

from common.tokens.unsubscribe_links import read_unsubscribe_link
from hydration.shapes import Json
from notifications.models import MailSetting
from notifications.serializers import MailAnswer, MailBody, UnsubscribeBody
from notifications.services import mail_settings
from operations.declaring import NoToken, SignedIn, operation

_CHOICES = {"mentions": True, "messages": True}
_EXAMPLE = {**_CHOICES, "refusal": None}


@operation("GET /users/me/notifications/mail", response=MailAnswer, response_example=_EXAMPLE)
def get_mail_setting(caller: SignedIn) -> Json:
    """Get my choice of mail about unread notifications."""
    return _serialize(caller.viewer_id)


@operation(
    "PUT /users/me/notifications/mail",
    body=MailBody,
    response=MailAnswer,
    request_example=_CHOICES,
    response_example=_EXAMPLE,
)
def set_mail_setting(caller: SignedIn, mentions: bool, messages: bool) -> Json:
    """Choose which unread notifications cause a mail.

    Turning one on needs a confirmed e-mail address, and a site that sends mail.
    """
    mail_settings.set_choices(user_id=caller.viewer_id, mentions=mentions, messages=messages)
    return _serialize(caller.viewer_id)


# It has no rate limit, because a mail provider sends all its users' requests from few IP addresses.
@operation("POST", internal=True, body=UnsubscribeBody, is_counted=False)
def stop_mail(caller: NoToken, link: str) -> None:
    mail_settings.set_choices(user_id=read_unsubscribe_link(link), mentions=False, messages=False)


def _serialize(user_id: int) -> Json:
    setting = MailSetting.objects.filter(user_id=user_id).first() or MailSetting()
    return {**setting.choices, "refusal": mail_settings.find_refusal(user_id)}
