"""Differences from the released description that break no program, each with its reason.

A difference belongs here if the description was wrong, or if the comparison cannot tell that it is
harmless, as with a wider pattern. A call that worked must keep working: that is never a correction.

The key is the line that `test_interface.py` prints. An entry that matches no line fails the test,
so the next release empties these tables.
"""

CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {
        "GET /lists/{list_id}/feed > query cursor: form "
        "{'pattern': '^[1-9][0-9]{0,18}$', 'type': 'string'} is gone": (
            "the new pattern is wider: it also accepts the cursors of view=conversations"
        ),
    },
    "grpc": {},
    "commands": {},
    "variables": {},
}
