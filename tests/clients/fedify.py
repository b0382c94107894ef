"""Runs a federating site behind a TLS front, and Fedify as its only peer."""

import json
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from pathlib import Path
from typing import Any

import httpx

from deploy.local import ports
from deploy.local.conditions import wait_until
from tests.clients.running import ONLY_LOOPBACK
from tests.support.factories import RegistrationFactory
from tests.support.features.people import expect
from tests.support.plugins.programs import require_program
from tests.support.samples.media import photo
from tests.support.servers.certificates import Authority
from tests.support.servers.proxy import Proxy
from tests.support.servers.serving import FAST_SIGNUP_ENV, start

TIMEOUT_SECONDS = 60
_PEER_IP = "127.0.0.21"


class Fedify:
    """Controls `fedify.cjs`, on which every name is a person."""

    def __init__(self, process: subprocess.Popen[str]) -> None:
        self._process = process
        self.url = process.stdout.readline().strip()
        assert self.url, "Fedify did not start"
        self.host = self.url.removeprefix("https://")

    def call(self, command: str, **parameters: Any) -> Any:
        self._process.stdin.write(json.dumps({"command": command, **parameters}) + "\n")
        self._process.stdin.flush()
        response = json.loads(self._process.stdout.readline())
        assert "error" not in response, response["error"]
        return response["result"]

    def look_up(self, target: str, signer: str = "") -> Any:
        return self.call("look_up", target=target, signer=signer)

    def send(
        self,
        type: str,
        object: str | list[str],
        *,
        to: Account,
        sender: str = "dora",
        **fields: str,
    ) -> str:
        """Returns the activity's id. A known activity or note as `object` is embedded."""
        return self.call(
            "send", sender=sender, recipient=to.uri, type=type, object=object, **fields
        )

    def receive(self, type: str, sender: Account, skip: str = "") -> dict[str, Any]:
        """Waits for the sender's next verified activity, which must have this type."""

        def read_new() -> list[dict[str, Any]]:
            return self.call("read_inbox", actor=sender.uri)[sender.num_delivered :]

        wait_until(read_new, TIMEOUT_SECONDS)
        activity = read_new()[0]
        sender.num_delivered += 1
        if activity["type"] == skip:
            return self.receive(type, sender)
        assert activity["type"] == type, activity
        return activity

    def follow(self, account: Account, sender: str = "dora") -> str:
        follow_uri = self.send("Follow", account.uri, to=account, sender=sender)
        assert self.receive("Accept", account)["object"]["id"] == follow_uri
        return follow_uri


class Account:
    """Registers on the site, and calls its API."""

    def __init__(self, site: httpx.Client) -> None:
        response = expect(200, site.post("/users/register", json=RegistrationFactory()))
        self._site, self._headers = site, {"Authorization": f"Bearer {response['token']}"}
        self.username = response["user"]["username"]
        self.handle = f"{self.username}@{site.base_url.netloc.decode()}"
        self.uri = str(site.base_url.join(f"/ap/users/{response['user']['id']}"))
        self.num_delivered = 0

    def call(self, method: str, path: str, **fields: Any) -> Any:
        response = self._site.request(method, path, json=fields or None, headers=self._headers)
        assert response.is_success, response.text
        return response.json() if response.content else None

    def post(self, content: str = "hello", path: str = "/tweet", **fields: Any) -> tuple[str, str]:
        """Returns the tweet's path in the API, and its id for other servers."""
        id = self.call("POST", path, content=content, **fields)["tweet"]["id"]
        return f"/tweet/{id}", str(self._site.base_url.join(f"/ap/tweets/{id}"))

    def upload(self, **fields: str) -> str:
        files = {"file": photo()}
        response = self._site.post("/media", files=files, data=fields, headers=self._headers)
        id = response.json()["media"]["id"]
        wait_until(
            lambda: self.call("GET", f"/media/{id}")["media"]["state"] == "ready", TIMEOUT_SECONDS
        )
        return id


@contextmanager
def serving_site(folder: Path, authority: Authority) -> Iterator[httpx.Client]:
    tls, port = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), ports.find_free()
    tls.load_cert_chain(*authority.issue("site"))
    with ExitStack() as stack:
        front = stack.enter_context(closing(Proxy(port, context=tls)))
        url = f"https://127.0.0.1:{front.port}"
        variables = FAST_SIGNUP_ENV | {
            "FEDERATION": "open",
            "SITE_URL": url,
            "OUTGOING_ALLOW": f"{_PEER_IP}/32",
            "SSL_CERT_FILE": authority.file,
            "PYTHONPATH": str(ONLY_LOOPBACK),
        }
        stack.enter_context(start("serve", folder, "--no-seed", port=port, **variables))
        trust = ssl.create_default_context(cafile=authority.file)
        yield stack.enter_context(
            httpx.Client(base_url=url, verify=trust, trust_env=False, timeout=TIMEOUT_SECONDS)
        )
    log = (folder / "serve.log").read_text()
    assert "Traceback" not in log, log


@contextmanager
def serving_fedify(site_url: str, authority: Authority) -> Iterator[Fedify]:
    script, tls_files = Path(__file__).with_suffix(".cjs"), authority.issue("peer", ip=_PEER_IP)
    modules = require_program("fedify") / "node_modules"
    with subprocess.Popen(
        [require_program("node"), script, _PEER_IP, *tls_files, site_url],
        env={"NODE_PATH": str(modules), "NODE_EXTRA_CA_CERTS": authority.file},
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            yield Fedify(process)
        finally:
            process.kill()
