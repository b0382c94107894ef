"""An SMTP server that keeps the newest text for each recipient."""

import email
import email.policy
from collections.abc import Iterator
from contextlib import contextmanager
from socketserver import StreamRequestHandler, ThreadingTCPServer
from threading import Thread


@contextmanager
def receiving_mail(texts: dict[str, str]) -> Iterator[str]:
    """Yields its URL."""

    class Session(StreamRequestHandler):
        def handle(self) -> None:
            self.wfile.write(b"220 ready\r\n")
            for command in self.rfile:
                if command.strip().upper() == b"DATA":
                    self.wfile.write(b"354 go on\r\n")
                    self.read_message()
                self.wfile.write(b"250 ok\r\n")

        def read_message(self) -> None:
            lines = []
            while (line := self.rfile.readline()) not in (b".\r\n", b""):
                lines.append(line.removeprefix(b"."))
            message = email.message_from_bytes(b"".join(lines), policy=email.policy.default)
            texts[str(message["To"])] = message.get_content()

    with ThreadingTCPServer(("127.0.0.1", 0), Session) as server:
        Thread(target=server.serve_forever).start()
        try:
            yield f"smtp://127.0.0.1:{server.server_address[1]}"
        finally:
            server.shutdown()
