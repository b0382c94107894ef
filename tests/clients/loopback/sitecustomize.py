"""Keeps a Python process off the network. It takes effect when its folder is on `PYTHONPATH`.

The clients' tests contain public hostnames, for example as Web Push endpoints, which must never be
contacted.
"""

import socket
import sys

_LOOPBACK = (None, "", "localhost", "127.0.0.1", "::1", "127.0.0.21")  # Fedify has the last one


def _refuse_other_hosts(event: str, arguments: tuple) -> None:
    if event == "socket.getaddrinfo":
        host = arguments[0]
    elif event == "socket.connect" and isinstance(arguments[1], tuple):
        host = arguments[1][0]
    else:
        return
    if host not in _LOOPBACK:
        raise socket.gaierror(socket.EAI_NONAME, f"{host} is not this machine")


sys.addaudithook(_refuse_other_hosts)
