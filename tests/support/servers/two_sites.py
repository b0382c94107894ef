"""Two sites of ours that federate with each other, each on a loopback address behind TLS."""

import ssl
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

from deploy.local import ports
from tests.clients.running import ONLY_LOOPBACK
from tests.support.commands import run
from tests.support.factories import PASSWORD
from tests.support.servers.certificates import Authority
from tests.support.servers.proxy import Proxy
from tests.support.servers.serving import EMBEDDED_BACKENDS_ENV, FAST_SIGNUP_ENV, start

MODERATOR = "mona"
_IPS = ("127.0.0.1", "127.0.0.21")


@dataclass(frozen=True)
class OurSite:
    ip: str
    host: str
    variables: dict[str, str]

    @property
    def url(self) -> str:
        return f"https://{self.host}"

    def add_moderator(self) -> None:
        environment = self.variables | {"DJANGO_SUPERUSER_PASSWORD": PASSWORD}
        options = ("--noinput", f"--username={MODERATOR}", f"--email={MODERATOR}@example.com")
        result = run("manage.py", "createsuperuser", *options, environment=environment)
        assert result.returncode == 0, result.stderr


@contextmanager
def two_sites(folder: Path, empty_data: Path, authority: Authority) -> Iterator[list[OurSite]]:
    """Starts both sites at once, and fails at the end if one has logged an exception."""
    sites, servers = [], []
    with ExitStack() as stack:
        for ip in _IPS:
            tls, port = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ports.find_free()
            tls.load_cert_chain(*authority.issue(ip, ip=ip))
            front = stack.enter_context(closing(Proxy(port, context=tls, ip=ip)))
            host = f"{ip}:{front.port}"
            variables = {
                **EMBEDDED_BACKENDS_ENV,
                **FAST_SIGNUP_ENV,
                "ALLOWED_HOSTS": ",".join(_IPS),
                "DATA_DIR": str(folder / ip / "var"),
                "DJANGO_SETTINGS_MODULE": "tests.support.tls_front_settings",
                "FEDERATION": "open",
                "OAUTH_PASSWORD_GRANT": "true",
                "OUTGOING_ALLOW": ",".join(_IPS),
                "PYTHONPATH": str(ONLY_LOOPBACK),
                "SITE_URL": f"https://{host}",
                "SSL_CERT_FILE": authority.file,
            }
            server = start(
                "serve", folder / ip, "--no-seed", port=port, copy_of=empty_data, **variables
            )
            servers.append(stack.push(server))
            sites.append(OurSite(ip, host, variables))
        for server in servers:
            server.wait_until_ready()
        yield sites
    for ip in _IPS:
        log = (folder / ip / "serve.log").read_text()
        assert "Traceback" not in log, log
