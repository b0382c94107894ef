"""Differences from the released description that break no program, each with its reason.

A difference belongs here if the description was wrong, or if the comparison cannot tell that it is
harmless, as with a wider pattern. A call that worked must keep working: that is never a correction.

The key is the line that `test_interface.py` prints. An entry that matches no line fails the test,
so the next release empties these tables.
"""

CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {
        "GET /users/{name}/tweets > query without: pattern was "
        "^(replies|reposts)(,(replies|reposts)){0,1}$, is "
        "^(replies|reposts|messages)(,(replies|reposts|messages)){0,2}$": "The pattern is wider.",
    },
    "mastodon": {
        "GET /api/v1/featured_tags/suggestions > response 200 > items: type was null, is object": (
            "The list was always empty."
        ),
    },
    "grpc": {},
    "commands": {},
    "variables": {},
}
