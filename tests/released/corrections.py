"""The accepted differences from the released description.

Each key is a line that `test_interface.py` prints. An entry that matches no line fails the test, so
the next release empties these tables.
"""

# Differences that break no client, each with its reason. Either the description was wrong, or the
# comparison cannot tell that the change is harmless, as with a wider pattern.
CORRECTIONS: dict[str, dict[str, str]] = {
    "http": {},
    "mastodon": {
        f"MediaAttachment in responses > meta > {name}: is gone": (
            "only the new type `audio` has another `meta`, with the duration alone"
        )
        for name in ("focus", "original", "small")
    }
    | {
        f"{name} in responses > emojis > items: type was null, is object": (
            "the list was always empty, and Mastodon's API has these objects in it"
        )
        for name in (
            *("Account", "BareAccount", "CredentialAccount", "MutedAccount"),
            *("Poll", "Status", "StatusEdit"),
        )
    },
    "commands": {
        "manage.py audit > --only: no longer accepts 'pulling'": (
            "neither --help nor the manual had this second name of `timelines`"
        ),
    },
    "variables": {},
}

# Breaks that users gain from, each with a quotation of its upgrade step. The quotation names the
# route, field, flag or variable, and stands in CHANGELOG.md above the last release.
DELIBERATE_BREAKS: dict[str, dict[str, str]] = {
    "http": {},
    "mastodon": {},
    "commands": dict.fromkeys(
        [
            "manage.py dead_letters send-back > argument 1: no longer accepts 'media_slices'",
            "manage.py dead_letters show > argument 1: no longer accepts 'media_slices'",
        ],
        "Do not pass it as argument 1 of `dead_letters show` or `send-back`",
    ),
    "variables": {
        **dict.fromkeys(
            ["settings > PRIVACY: is gone", "settings > SECOND_FACTOR: is gone"],
            "Remove `PRIVACY` and `SECOND_FACTOR` from your settings.",
        ),
        **dict.fromkeys(
            ["settings > FEED_PULL_FOLLOWERS: is gone", "settings > FEED_REDIS_URLS: is gone"],
            "Remove `FEED_PULL_FOLLOWERS` and `FEED_REDIS_URLS` from your settings.",
        ),
    },
}
