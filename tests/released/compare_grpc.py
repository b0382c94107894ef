"""Finds the changes between two descriptions of the gRPC services that break a client."""

from collections.abc import Iterator, Mapping

from tests.released.describe_grpc import RETIRED, TEMPORARY


def find_breaks(old: Mapping[str, str], new: Mapping[str, str]) -> Iterator[str]:
    for name, declaration in old.items():
        if declaration == RETIRED:
            continue
        if declaration == TEMPORARY:
            if name not in new:
                yield f"{name}: is gone, but the last release may call it; retire it first"
        elif name not in new:
            yield f"{name}: is gone"
        elif new[name] != declaration:
            yield f"{name}: was `{declaration}`, is `{new[name]}`"
