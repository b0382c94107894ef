"""Differences from the released description that do not break clients, each with its reason.

A difference belongs here if the description was wrong, or if the comparison cannot tell that it is
harmless, as with a wider pattern. A call that worked must keep working, so never list a real break
here.

The key is the line that `test_interface.py` prints. An entry that matches no line fails the test,
so the next release empties these tables.
"""

_KINDS = (
    "mention|reply|quote|like|repost|follow|follow_request|follow_accepted|"
    "edited|moderation|poll|draft_failed"
)

CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {
        f"GET /users/me/notifications > query kinds: form {{'default': '', 'pattern': "
        f"'^({_KINDS})(,({_KINDS}))*$', 'type': 'string'}} is gone": "The pattern is wider.",
        "GET /users/{name}/tweets > query without: pattern was "
        "^(replies|reposts)(,(replies|reposts)){0,1}$, is "
        "^(replies|reposts|messages)(,(replies|reposts|messages)){0,2}$": "The pattern is wider.",
    },
    "mastodon": {
        "NodeInfo in responses > protocols > items: type was null, is string": (
            "The list was always empty, and still is on a site that does not federate."
        ),
        "GET /api/v1/domain_blocks > response 200 > items: type was null, is string": (
            "The list was always empty, and still is on a site that does not federate."
        ),
        "GET /api/v1/announcements > response 200 > items: type was null, is object": (
            "The list was always empty, and Mastodon's has announcements."
        ),
        "Instance in responses > icon > items: type was null, is object": (
            "The list was always empty, and still is on a site without a logo."
        ),
        "GET /api/v2/notifications/unread_count > account_id: type was any, is integer": (
            "It always was an account's id, but the count wrongly included all accounts."
        ),
        "GET /api/v1/notifications/requests > response 200 > items: type was null, is object": (
            "The list was always empty."
        ),
        "GET /api/v1/featured_tags/suggestions > response 200 > items: type was null, is object": (
            "The list was always empty."
        ),
        **{
            f"{place} > last_status_at: type was null, is null or string": "Mastodon's is a date."
            for place in (
                "Account in responses",
                "CredentialAccount in responses",
                "GET /api/v1/mutes > response 200 > items",
            )
        },
        **{
            f"GET /api/v1/{path}: authentication was read, is any scope": "It takes more tokens."
            for path in ("announcements", "tags/{name}", "trends", "trends/tags")
        },
        "GET /api/v1/trends/statuses > response 200 > items: type was null, is object": (
            "The list was always empty, and Mastodon's has statuses."
        ),
        "PATCH /api/v1/accounts/update_credentials > source[quote_policy]: "
        "type was any, is string": "Only the text `public` was accepted.",
    },
    "grpc": {},
    "commands": {},
    "variables": {},
}
