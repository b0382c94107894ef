"""An SMTP server that records the mails that it receives, and can simulate failures."""

import base64
import email
import email.policy
import ssl
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from email.message import EmailMessage
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Thread


@dataclass
class MailServer:
    # Responses by command, such as {"RCPT": "550 no such user"}. "." stands for the end of the
    # mail's text, and an empty response closes the connection.
    responses: dict[str, str] = field(default_factory=dict)
    # The paths of a certificate and its key. If they are set, the server offers STARTTLS.
    certificate: tuple[str, str] | None = None
    begins_with_tls: bool = False
    on_mail: Callable[[EmailMessage], None] = lambda _: None  # runs before the confirmation

    port: int = 0
    mails: list[EmailMessage] = field(default_factory=list)
    raw_mails: list[bytes] = field(default_factory=list)
    greetings: list[str] = field(default_factory=list)
    logins: list[tuple[str, bool]] = field(default_factory=list)  # (password, whether TLS was on)

    @contextmanager
    def running(self) -> Iterator[MailServer]:
        with ThreadingTCPServer(("127.0.0.1", 0), _Session) as server:
            vars(server)["script"], server.daemon_threads = self, True
            self.port = server.server_address[1]
            Thread(target=server.serve_forever, args=[0.01]).start()
            try:
                yield self
            finally:
                server.shutdown()


class _Session(BaseRequestHandler):
    def handle(self) -> None:
        self.script: MailServer = vars(self.server)["script"]
        self.lines = self.request.makefile("rb")
        with suppress(OSError):
            if self.script.begins_with_tls:
                self.encrypt()
            self.say("220 ready")
            while line := self.lines.readline():
                command, _, rest = line.decode().strip().partition(" ")
                self.respond(command.upper(), rest)
        self.lines.close()
        self.request.close()

    def respond(self, command: str, rest: str) -> None:
        is_encrypted = isinstance(self.request, ssl.SSLSocket)
        default_reply = "250 ok"
        if command == "EHLO":
            self.script.greetings.append(rest)
            offer = "250-STARTTLS\r\n" if self.script.certificate and not is_encrypted else ""
            default_reply = f"250-hello\r\n{offer}250 AUTH PLAIN"
        elif command == "STARTTLS":
            self.say("220 go on")
            self.encrypt()
            return
        elif command == "AUTH":
            password = base64.b64decode(rest.split()[1]).split(b"\0")[2].decode()
            self.script.logins.append((password, is_encrypted))
            default_reply = "235 welcome"
        elif command == "DATA":
            self.say("354 go on")
            self.read_mail()
            command = "."
        self.say(self.script.responses.get(command, default_reply))

    def read_mail(self) -> None:
        lines = []
        while (line := self.lines.readline()) not in (b".\r\n", b""):
            lines.append(line.removeprefix(b"."))
        message = email.message_from_bytes(b"".join(lines), policy=email.policy.default)
        self.script.raw_mails.append(b"".join(lines))
        self.script.mails.append(message)
        self.script.on_mail(message)

    def encrypt(self) -> None:
        assert self.script.certificate
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*self.script.certificate)
        self.lines.close()
        self.request = context.wrap_socket(self.request, server_side=True)
        self.lines = self.request.makefile("rb")

    def say(self, response: str) -> None:
        if not response:
            raise ConnectionAbortedError
        self.request.sendall(f"{response}\r\n".encode())


@contextmanager
def receiving_mail(texts: dict[str, str]) -> Iterator[str]:
    """Runs a server that stores each recipient's newest mail in `texts`. Yields its URL."""

    def keep(message: EmailMessage) -> None:
        texts[str(message["To"])] = message.get_content()

    with MailServer(on_mail=keep).running() as server:
        yield f"smtp://127.0.0.1:{server.port}"
