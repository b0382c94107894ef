"""Lua scripts that run in Redis."""

import hashlib
from collections.abc import Sequence
from importlib.resources import files
from typing import Any

from common.observability import tracing
from common.redis.client import Value
from common.redis.commands import run, sources
from common.redis.lanes import Command


class Script:
    """A Lua script. In a cluster, all keys of a call must be in one slot.

    A script must be safe to run twice, because it is sent again after a broken connection.
    """

    def __init__(self, source: str) -> None:
        self.sha = hashlib.sha1(source.encode(), usedforsecurity=False).hexdigest()
        sources[self.sha] = source

    def __call__(self, keys: Sequence[Value], args: Sequence[Value] = ()) -> Any:
        with tracing.span("redis EVALSHA", "client"):
            return run(*self.command(keys, args))

    def command(self, keys: Sequence[Value], args: Sequence[Value] = ()) -> Command:
        """Returns the call as a command for `common.redis.commands.run_all`."""
        return ("EVALSHA", self.sha, len(keys), *keys, *args)


def read_script(name: str) -> str:
    """Returns a script's source: `read_script("feed/trim")` reads feed/scripts/trim.lua."""
    package, _, script = name.partition("/")
    return (files(package) / "scripts" / f"{script}.lua").read_text("utf-8")
