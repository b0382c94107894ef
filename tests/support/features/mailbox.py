"""Reads the e-mails that the accounts service sends."""

import re

from django.core import mail

from accounts import services


def deliver() -> dict[str, str]:
    """Sends the pending e-mails. Returns each recipient's newest text since the last call."""
    services.send_mails()
    services.mail_links()
    texts = {message.to[0]: str(message.body) for message in mail.outbox}
    mail.outbox.clear()
    return texts


def link_in(text: str, page: str = "confirm") -> str:
    [link] = re.findall(rf"/{page}\?link=(\S+)", text)
    return link
