"""Types of command options, for argparse."""

import argparse
import re

_MAX_SECONDS = 3600
MAX_PORT = 65535


def port(text: str) -> int:
    """Parses a port number. 0 means any free port."""
    return _integer(text, 0, MAX_PORT)


def count(text: str) -> int:
    """Parses a count from 1 to 1,000,000. That many items fit into memory."""
    return _integer(text, 1, 1_000_000)


def seconds(text: str) -> float:
    try:
        value = float(text)
    except ValueError:
        value = -1.0
    if not 0 <= value <= _MAX_SECONDS:  # refuses nan, too
        raise argparse.ArgumentTypeError(f"must be 0 to {_MAX_SECONDS} seconds, not {text!r}")
    return value


def has_port(address: str) -> bool:
    """Returns whether the address ends with a valid `:PORT`."""
    match = re.search(r":([0-9]{1,5})$", address)
    return match is not None and int(match[1]) <= MAX_PORT


def _integer(text: str, lowest: int, highest: int) -> int:
    if not re.fullmatch(r"-?[0-9]{1,9}", text) or not lowest <= int(text) <= highest:
        raise argparse.ArgumentTypeError(
            f"must be a number from {lowest} to {highest}, not {text!r}"
        )
    return int(text)
