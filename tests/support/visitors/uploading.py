"""Uploads over the network."""

import socket
from functools import cache
from io import BytesIO

from PIL import Image

CONTENT_TYPE = "multipart/form-data; boundary=part"
BEFORE_FILE = b'--part\r\nContent-Disposition: form-data; name="file"; filename="a.png"\r\n\r\n'
AFTER_FILE = b"\r\n--part--\r\n"


@cache
def noise(side: int = 512) -> bytes:
    """Returns a PNG. By default it exceeds the usual body limit and the proxy's buffer."""
    file = BytesIO()
    Image.effect_noise((side, side), 80).save(file, "PNG")
    return file.getvalue()


def begin_upload(base_url: str, path: str, headers: dict[str, str], length: int) -> socket.socket:
    """Sends an upload's headers with `Expect: 100-continue`, and returns the socket."""
    client = socket.create_connection(("127.0.0.1", int(base_url.rpartition(":")[2])), timeout=30)
    defaults = {"Host": "localhost", "Content-Type": CONTENT_TYPE, "Expect": "100-continue"}
    lines = "".join(f"{name}: {value}\r\n" for name, value in (defaults | headers).items())
    client.sendall(f"POST {path} HTTP/1.1\r\n{lines}Content-Length: {length}\r\n\r\n".encode())
    return client


def read_status(client: socket.socket) -> int:
    return int(client.recv(65536).split()[1])
