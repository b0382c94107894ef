"""Tells systemd that a server has started, so that `systemctl restart` can report a failure."""

import socket
from os import environ  # noqa: TID251 systemd sets the variable for this process


def notify_ready() -> None:
    """Does nothing outside a unit of `Type=notify`. sd_notify(3) describes the protocol."""
    if not (address := environ.pop("NOTIFY_SOCKET", "")):
        return
    if address.startswith("@"):  # an abstract socket
        address = "\0" + address[1:]
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as connection:
        connection.sendto(b"READY=1", address)
