"""The flag that says whether this server is stopping.

The workers that the server forks share the flag, so /ready responds with 503 in each of them and a
load balancer sends its requests elsewhere.
"""

import mmap
import os

KILL_AFTER_SECONDS = 15  # how long a stopping server may take to finish its requests

_flag = mmap.mmap(-1, 1)
# The first descriptor is readable while the flag is set, so an event loop can wait for it.
STOPPING_FD, _sender_fd = os.pipe()


def mark_stopping(stopping: bool = True) -> None:
    if stopping == is_stopping():
        return
    _flag[0] = stopping
    if stopping:
        os.write(_sender_fd, b"!")
    else:
        os.read(STOPPING_FD, 1)


def is_stopping() -> bool:
    return bool(_flag[0])
