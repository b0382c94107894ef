"""Simulates push services, inboxes and linked sites on the loopback interface, with little CPU.

`python -m benchmarks.push_server PEM_FILE COUNT` listens on COUNT ports, and prints them. It
responds to each line on stdin with its `Counts` as JSON, and exits when stdin is closed.
"""

import asyncio
import json
import re
import ssl
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from datetime import UTC, datetime, timedelta
from ipaddress import ip_address
from pathlib import Path
from tempfile import TemporaryDirectory

from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

HOST = "127.0.0.1"
HANGING_PATH = "/hanging/"  # requests below this path get no response

_CREATED_RESPONSE = b"HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n"
_CONTENT_LENGTH_PATTERN = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)


@dataclass
class Counts:
    pushes: int = 0  # pushes that got a response
    body_bytes: int = 0  # the total size of those pushes
    last_at: float = 0.0  # the last push's `time.monotonic()`, which is comparable across processes
    hanging_pushes: int = 0  # pushes that are currently waiting for a response
    hanging_pages: int = 0


class PushServer:
    """The running process. Clients must trust the certificate in `pem_file`."""

    def __init__(self, process: subprocess.Popen[str], pem_file: Path) -> None:
        assert process.stdin
        assert process.stdout
        self._input, self._output = process.stdin, process.stdout
        self.pid, self.pem_file = process.pid, pem_file
        self.ports: list[int] = json.loads(self._output.readline())
        self.urls = [f"https://{HOST}:{port}" for port in self.ports]
        # These variables let a process of the site connect to the server.
        self.environment = {"OUTGOING_ALLOW": HOST, "SSL_CERT_FILE": str(pem_file)}

    def is_at(self, ip: str, port: int) -> bool:
        return ip == HOST and port in self.ports

    def count(self) -> Counts:
        print(file=self._input, flush=True)
        return Counts(**json.loads(self._output.readline()))


@contextmanager
def serving(num_ports: int = 1, *, pem: bytes = b"") -> Iterator[PushServer]:
    """Runs a server. With the `pem` of another server, that server's clients trust it too."""
    with TemporaryDirectory(prefix="bench-push-") as folder:
        pem_file = Path(folder, "server.pem")
        pem_file.write_bytes(pem or _make_pem())
        command = [sys.executable, "-m", __name__, str(pem_file), str(num_ports)]
        pipe = subprocess.PIPE
        with subprocess.Popen(command, stdin=pipe, stdout=pipe, text=True) as process:
            try:
                yield PushServer(process, pem_file)
            finally:
                process.kill()


def _make_pem() -> bytes:
    """Returns a self-signed certificate and its key."""
    key, now = ec.generate_private_key(ec.SECP256R1()), datetime.now(UTC)
    name = x509.Name.from_rfc4514_string("CN=benchmark")
    certificate = (
        x509.CertificateBuilder(name, name, key.public_key(), x509.random_serial_number())
        .not_valid_before(now - timedelta(days=1))
        .not_valid_after(now + timedelta(days=1))
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ip_address(HOST))]), False)
        .sign(key, hashes.SHA256())
    )
    secret = key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption())
    return certificate.public_bytes(Encoding.PEM) + secret


async def _respond(
    counts: Counts, reader: asyncio.StreamReader, writer: asyncio.StreamWriter
) -> None:
    with suppress(asyncio.IncompleteReadError, OSError):  # the client has disconnected
        while True:
            head = await reader.readuntil(b"\r\n\r\n")
            length = _CONTENT_LENGTH_PATTERN.search(head)
            body = await reader.readexactly(int(length[1]) if length else 0)
            method, path, _ = head.split(b" ", 2)
            if path.startswith(HANGING_PATH.encode()):
                await _hang(counts, reader, is_push=method == b"POST")
                break
            counts.pushes += 1
            counts.body_bytes += len(body)
            counts.last_at = time.monotonic()
            writer.write(_CREATED_RESPONSE)
    writer.close()


async def _hang(counts: Counts, reader: asyncio.StreamReader, *, is_push: bool) -> None:
    """Withholds the response until the client gives up."""
    counts.hanging_pushes += is_push
    counts.hanging_pages += not is_push
    with suppress(OSError):
        await reader.read()
    counts.hanging_pushes -= is_push
    counts.hanging_pages -= not is_push


async def main(pem_file: str, num_ports: int) -> None:
    counts, tls = Counts(), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(pem_file)
    servers = [
        await asyncio.start_server(
            lambda reader, writer: _respond(counts, reader, writer), HOST, 0, ssl=tls, backlog=1024
        )
        for _ in range(num_ports)
    ]
    print(json.dumps([server.sockets[0].getsockname()[1] for server in servers]), flush=True)
    while await asyncio.to_thread(sys.stdin.readline):
        print(json.dumps(asdict(counts)), flush=True)


if __name__ == "__main__":
    asyncio.run(main(sys.argv[1], int(sys.argv[2])))
