"""Reacts to SIGTERM and Ctrl-C, whichever thread the kernel gives the signal to.

Python runs a signal's handler only in the main thread, and only once that thread runs. If another
thread takes the signal, which a thread that starts or ends can do on a busy machine, a main thread
that waits for a lock sleeps on. The wake-up descriptor gets every signal, so a thread reads that.
"""

import os
import signal
import threading
from collections.abc import Callable

STOP_SIGNALS = (signal.SIGTERM, signal.SIGINT)


def call_on_stop_signal(action: Callable[[], None]) -> None:
    """Calls the action once, in a thread of its own. Call this from the main thread."""
    receiver, sender = os.pipe()
    os.set_blocking(sender, False)
    signal.set_wakeup_fd(sender, warn_on_full_buffer=False)
    # A signal to a forked process must not stop its parent.
    os.register_at_fork(after_in_child=lambda: signal.set_wakeup_fd(-1))
    for number in STOP_SIGNALS:
        signal.signal(number, lambda *_: None)

    def wait() -> None:
        while os.read(receiver, 1)[0] not in STOP_SIGNALS:
            pass
        action()

    threading.Thread(target=wait, name="signals", daemon=True).start()
