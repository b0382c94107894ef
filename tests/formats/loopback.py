"""A local mail server and push service, which receive what the site under test sends."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.formats.people import email_of
from tests.support.servers import loopback_sites
from tests.support.servers.certificates import Authority
from tests.support.servers.mail_server import MailServer


@dataclass(frozen=True)
class Servers:
    mail: MailServer
    push: loopback_sites.Site
    authority: Authority  # the site trusts its certificates
    environment: dict[str, str]  # the variables that point a site at these servers

    def read_mails(self, name: str) -> list[str]:
        mails = [mail for mail in self.mail.mails if mail["To"] == email_of(name)]
        return [mail.get_content() for mail in mails]

    def list_pushes(self, device: str) -> list[loopback_sites.Received]:
        """Returns the requests to the device's endpoint, whose path is the device's name."""
        return [request for request in self.push.received if request.path == f"/{device}"]


@contextmanager
def run_servers(folder: Path) -> Iterator[Servers]:
    """Runs the servers, and writes their certificates to the folder."""
    authority = Authority(folder)
    with MailServer().running() as mail, loopback_sites.Site(authority) as push:
        environment = {
            "EMAIL_URL": f"smtp://127.0.0.1:{mail.port}",
            "OUTGOING_ALLOW": "127.0.0.1/32",
            "SSL_CERT_FILE": authority.file,
        }
        yield Servers(mail, push, authority, environment)
