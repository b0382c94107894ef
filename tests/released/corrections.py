"""Differences from the released description that do not break clients, each with its reason.

A difference belongs here if the description was wrong, or if the comparison cannot tell that it is
harmless, as with a wider pattern. A call that worked must keep working, so never list a real break
here.

The key is the line that `test_interface.py` prints. An entry that matches no line fails the test,
so the next release empties these tables.
"""

CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {},
    "mastodon": {
        "GET /api/v1/directory > response 200 > items: type was null, is object": (
            "The list was always empty, so no program has read an item of it."
        ),
    },
    "grpc": {},
    "commands": {},
    "variables": {},
}
