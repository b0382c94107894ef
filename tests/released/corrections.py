"""Differences from the released description that do not break clients, each with its reason.

A difference belongs here if the description was wrong, or if the comparison cannot tell that it is
harmless, as with a wider pattern. A call that worked must keep working, so never list a real break
here.

The key is the line that `test_interface.py` prints. An entry that matches no line fails the test,
so the next release empties these tables.
"""

CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {},
    "mastodon": {},
    "grpc": {},
    "commands": {},
    "variables": {},
}
