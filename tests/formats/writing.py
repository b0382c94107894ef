"""Writes the test data of formats 1 and 2."""

from tests.formats.people import Site, password_of

# Later versions reserve these names.
RESERVED_LATER = ("home", "tags", "live", "t")
# Later versions refuse these display names.
DISPLAY_NAMES = {
    "alice": "Alice\nin \u202ewonderland\u202c, which has fifty characters",
    "bob": "\u200b\u2060",
}
TEXTS = (
    "Guten Morgen ☕️ 👩‍👩‍👧‍👦 🏳️‍🌈 🇩🇪 👍🏽 #Kaffee",
    "שלום עולם, مرحبا بالعالم #عربي @bob",
    "Z̷̛̭a̸̡͝l̶̢͠g̴̛͜o̸͕͝, e\u0301 and é, 한국 and \u1112\u1161\u11ab",
    "one\ntwo\r\nthree\n\n\nfour\tfive",
    "<script>alert('x')</script> &amp; <b>\"bold\"</b> \\ % {{ x }} ' OR 1=1; --",
    "x" * 280,
    "漢" * 140,
    "#Snow #雪 #1 https://example.com/a_(b)?q=1&r=%20#f @Bob @nobody @home bob@example.com",
)
INVISIBLE_TEXT = "\u200b"  # later versions refuse it
SUSPENDED, DELETED = "dave", "erin"


def write(site: Site, format: int) -> list[str]:
    """Writes the data, and returns the ids of all tweets. The caller must still suspend dave."""
    old_names = RESERVED_LATER if format == 1 else ()
    for name in ("alice", "bob", SUSPENDED, DELETED, *old_names):
        site.register(name)
    site.register("carol", "her first password")
    for name in old_names and DISPLAY_NAMES:
        fields = {"display_name": DISPLAY_NAMES[name], "bio": "two\nlines & <b>"}
        site.do(name, "PATCH", "/users/me", **fields)
    for name in ("bob", "carol", SUSPENDED, DELETED, *old_names):
        site.do(name, "POST", "/follow", following_id=site.ids["alice"])
        site.do("alice", "POST", "/follow", following_id=site.ids[name])
    site.do("alice", "DELETE", f"/follow/{site.ids['carol']}")

    invisible = [INVISIBLE_TEXT] if format == 1 else []
    texts = [site.post("alice", text) for text in (*TEXTS, *invisible)]
    thread = [site.post("bob", "A thread #thread")]
    for name in ("alice", "bob", "carol", DELETED, "bob"):
        thread.append(site.reply(name, thread[-1], f"@bob, answer {len(thread)}"))
    by_suspended = site.post(SUSPENDED, "a zebra")
    to_suspended = site.reply("alice", by_suspended, "a reply to a zebra")
    deleted = site.post("bob", "deleted")
    to_deleted = site.reply("carol", deleted, "a reply to a deleted tweet")
    by_old_names = [site.post(name, f"{name}, sweet #{name}") for name in old_names[:1]]

    for name in ("bob", "carol", SUSPENDED, DELETED):
        for action in ("like", "repost"):
            site.do(name, "POST", f"/tweet/{texts[0]}/{action}")
    site.do("bob", "DELETE", f"/tweet/{texts[0]}/like")
    site.do("carol", "DELETE", f"/tweet/{texts[0]}/repost")
    site.do("carol", "POST", f"/tweet/{thread[2]}/repost")
    site.do("carol", "POST", f"/tweet/{deleted}/repost")
    newer = [] if format == 1 else _use_format_2(site, texts, thread)

    site.do("bob", "DELETE", f"/tweet/{deleted}")
    site.do("alice", "DELETE", f"/tweet/{thread[1]}")
    site.do(DELETED, "DELETE", "/users/me", password=password_of(DELETED))
    change = {"password": "her first password", "new_password": password_of("carol")}
    site.do("carol", "POST", "/users/me/password", **change)
    return [*texts, *thread, by_suspended, to_suspended, deleted, to_deleted, *by_old_names, *newer]


def _use_format_2(site: Site, texts: list[str], thread: list[str]) -> list[str]:
    """Uses the features that format 2 added, and returns the ids of the new tweets."""
    profile = {"location": "Köln", "website": "https://example.com/", "bot": True}
    fields = [{"name": "pronouns", "value": "she & her"}]
    site.do("alice", "PATCH", "/users/me", **profile, fields=fields)
    site.register("2026")
    site.do("2026", "PATCH", "/users/me", locked=True)
    site.do("bob", "POST", "/follow", following_id=site.ids["2026"])
    site.do("carol", "POST", "/follow", following_id=site.ids["2026"])
    site.do("2026", "POST", "/users/me/follow-requests/carol")

    tweets = [site.post("2026", "for my followers")]
    for visibility in ("unlisted", "followers", "mentioned"):
        tweets.append(site.post("alice", f"{visibility}, @carol", visibility=visibility))
    warned = {"content_warning": "snow", "sensitive": True, "language": "de"}
    tweets.append(site.post("bob", "quoted #Kaffee", quote_of=texts[0], **warned))
    site.do("bob", "PATCH", f"/tweet/{tweets[-1]}", content="edited #Tee @carol")
    site.do("alice", "POST", f"/tweet/{texts[1]}/pin")
    site.do("bob", "POST", f"/tweet/{thread[0]}/mute")
    for tweet, folder in ((texts[0], ""), (texts[4], "a <folder>")):
        site.do("bob", "POST", f"/tweet/{tweet}/bookmark", folder=folder)
    site.do("bob", "POST", "/tags/Schnee/follow")
    site.do("bob", "POST", "/users/alice/note", note="met in\nKöln")
    site.do("carol", "POST", "/users/bob/mute", notifications=False)
    site.do("2026", "POST", "/users/alice/block")
    return tweets
