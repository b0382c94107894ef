"""Requests the site as a visitor does, and says which step has failed.

A failure is only a warning, because some servers cannot reach their own public address.
"""

import json
import ssl
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from http.client import HTTPException, InvalidURL
from socket import gaierror
from urllib.error import HTTPError, URLError
from urllib.parse import urlsplit
from urllib.request import HTTPSHandler, ProxyHandler, build_opener

from django.conf import settings

from common.errors import one_line
from common.tls import make_context
from upkeep import variable_sources
from upkeep.doctor.findings import TIMEOUT_SECONDS, Finding
from upkeep.doctor.remedies import RESTART_REMEDY
from upkeep.program import COMMANDS, mention

_COMPONENT = "site url"
# Strangers may read this path of a members-only site too. Unlike /health, it checks the host name.
_PATH = "/site"
_MAX_BODY_BYTES = 1_000_000
_PROXY_LOG_REMEDY = f"read the proxy's log{mention(COMMANDS.proxy_log)}"


@dataclass(frozen=True)
class Response:
    status: int
    url: str  # after redirects
    body: bytes


class Unreachable(Exception):
    def __init__(self, problem: str, remedy: str) -> None:
        super().__init__(problem)
        self.remedy = remedy


def check_site_url() -> Iterator[Finding]:
    if not settings.IS_PRODUCTION:
        return
    try:
        response = request(f"{settings.SITE_URL}{_PATH}")
        if not _is_from_site(response):
            raise explain_response(response)
    except Unreachable as error:
        text = f"{settings.SITE_URL} does not open, because {error}"
        yield Finding(_COMPONENT, text, error.remedy, is_warning=True)
    else:
        yield Finding(_COMPONENT, f"{settings.SITE_URL} responds")


def request(url: str) -> Response:
    """Returns the response, whatever its status. Raises `Unreachable` if there is none.

    It ignores the environment's HTTP proxy, whose errors would hide the step that fails.
    """
    trust = make_context(settings.TLS_CA_FILE)
    opener = build_opener(ProxyHandler({}), HTTPSHandler(context=trust))
    try:
        if urlsplit(url).scheme not in ("http", "https"):
            raise ValueError("it must begin with https://")
        try:
            response = opener.open(url, timeout=TIMEOUT_SECONDS)
        except HTTPError as error:
            response = error
        with response:
            return Response(response.status, response.url, response.read(_MAX_BODY_BYTES))
    except URLError as error:
        raise _explain_no_connection(error.reason) from None
    except (InvalidURL, ValueError) as error:
        raise Unreachable(f"it is not a URL ({error})", f"correct {_name_variable()}") from None
    except (OSError, HTTPException) as error:
        problem = f"the response is missing or broken ({one_line(error)[:200]})"
        raise Unreachable(problem, f"{_PROXY_LOG_REMEDY}; then {RESTART_REMEDY}") from None


def explain_response(response: Response) -> Unreachable:
    """Explains a response that the site would not give if it were well."""
    problem = f"the response has the status {response.status}"
    if response.status >= 500:
        return Unreachable(problem, RESTART_REMEDY)
    if response.status == 400:
        return Unreachable(
            problem, f"add the domain to {variable_sources.describe('ALLOWED_HOSTS')}"
        )
    if 300 <= response.status < 400:
        remedy = "let the proxy tell the site about HTTPS, and check NUM_PROXIES and PROXY_HEADERS"
        return Unreachable("the response redirects without end", remedy)
    return Unreachable(
        f"the response is not this site's (status {response.status})",
        "check that the domain's DNS records name this server, and that its proxy serves this site",
    )


def _explain_no_connection(reason: str | BaseException) -> Unreachable:
    detail = one_line(reason)[:200]
    if isinstance(reason, gaierror):
        remedy = f"add a DNS record that names this server, or correct {_name_variable()}"
        return Unreachable(f"the name is not found ({detail})", remedy)
    if isinstance(reason, ssl.SSLError):
        return Unreachable(
            f"the certificate is missing or invalid ({detail})",
            f"{_PROXY_LOG_REMEDY}; it gets a certificate only if the domain's DNS records name "
            "this server, and the ports 80 and 443 are open",
        )
    return Unreachable(
        f"the connection fails ({detail})",
        f"{_PROXY_LOG_REMEDY}, and check the DNS records and the firewall; if the page opens in "
        "your browser, this server only cannot reach its own address",
    )


def _is_from_site(response: Response) -> bool:
    with suppress(ValueError, TypeError):
        return response.status == 200 and "registration" in json.loads(response.body)
    return False


def _name_variable() -> str:
    is_default = f"https://{settings.ALLOWED_HOSTS[0]}" == settings.SITE_URL
    return variable_sources.describe("ALLOWED_HOSTS" if is_default else "SITE_URL")
