import os
import sys
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from django.contrib.auth.hashers import BCryptSHA256PasswordHasher

# A hash gets a quarter of a core that another thread wants too, and all of an idle core. With less,
# other programs on the same machine would starve the log-ins.
_NICENESS = 5


class LowPriorityBCrypt(BCryptSHA256PasswordHasher):
    """Makes Django's hashes, but lets the other work of all processes go first.

    Each hash gets a new thread. A thread cannot raise its priority again, and a request's thread
    with a low priority would delay all others whenever it holds the GIL. `verify` calls `encode`.
    """

    def encode(self, password: str, salt: str) -> str:
        with ThreadPoolExecutor(1, "hash", _lower_priority) as executor:
            return executor.submit(super().encode, password, salt).result()


class FewRoundsBCrypt(LowPriorityBCrypt):
    """The bcrypt hasher of production, with the lowest cost factor. Only tests use it."""

    rounds = 4


def _lower_priority() -> None:
    if sys.platform == "linux":  # other systems would lower the priority of the whole process
        with suppress(PermissionError):  # a sandbox may forbid the call
            os.nice(_NICENESS)
