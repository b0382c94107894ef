from typing import Any

from django.conf import settings
from django.core.management.base import CommandError
from django.core.management.commands import sendtestemail

from common.email_domains import with_ascii_domain
from common.errors import one_line
from common.mail_checks import check_login, check_sender
from common.smtp import find_smtp_backend, is_mail_printed
from upkeep.container_advice import advise_on_mail_host
from upkeep.program import PROGRAM


class Command(sendtestemail.Command):
    """Extends Django's command to check the configuration and to report the result."""

    def handle(self, *args: Any, **options: Any) -> None:
        check_sender("EMAIL_FROM", settings.DEFAULT_FROM_EMAIL)
        host = "localhost"
        if backend := find_smtp_backend():
            check_login("EMAIL_URL", backend.username, backend.password)
            host = backend.host
        options["email"] = [with_ascii_domain(email) for email in options["email"]]
        try:
            super().handle(*args, **options)
        except (OSError, ValueError) as error:
            remedy = advise_on_mail_host(
                host, error, otherwise=f"`{PROGRAM} doctor` checks EMAIL_URL"
            )
            raise CommandError(f"the mail was not sent: {one_line(error)}; {remedy}") from None
        if is_mail_printed():
            self.stdout.write("The mail was only printed, because EMAIL_URL is not set.")
        elif options["verbosity"]:
            self.stdout.write(f"{host} accepted the mail.")
