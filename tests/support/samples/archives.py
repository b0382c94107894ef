"""Files to import, in the shapes that X, Mastodon and this site write."""

import io
import json
import zipfile
from contextlib import suppress
from datetime import datetime

from archives import importing, reading
from common.errors import TooMany
from media.services import encoding

FOLLOWS = """Account address,Show boosts,Notify on new posts,Languages
bob@localhost,true,false,
carol@localhost,false,true,"en, de"
dr.no@example.org,true,false,fr
"""
MUTES = "Account address,Hide notifications\nbob@localhost,true\ncarol@localhost,false\n"
BLOCKS = "bob@localhost\ncarol@localhost\ndr.no@example.org\n"
BOOKMARKS = """https://localhost/@bob/905226700000000001
https://example.org/users/dr.no/statuses/109400000000000002
"""


def x_tweet(id, text="hello", at="2022-03-04T10:00:00", reply_to=None, **more):
    tweet = {
        "id_str": str(id),
        "id": str(id),
        "created_at": f"{datetime.fromisoformat(at):%a %b %d %H:%M:%S +0000 %Y}",
        "full_text": text,
        "lang": "en",
        "retweeted": False,
        "entities": {"hashtags": [], "user_mentions": [], "urls": []},
    }
    if reply_to:
        tweet["in_reply_to_status_id_str"] = str(reply_to)
    return {"tweet": tweet | more}


def x_photos(id, *names, **fields):
    link = {"url": "https://t.co/pic", "expanded_url": f"https://x.com/a/status/{id}/photo/1"}
    media = [link | {"media_url_https": f"https://pbs.twimg.com/media/{name}"} for name in names]
    return x_tweet(id, "look https://t.co/pic", extended_entities={"media": media}, **fields)


def x_note(text, at="2022-03-04T10:00:01.000Z"):
    return {"noteTweet": {"noteTweetId": "9", "createdAt": at, "core": {"text": text, "urls": []}}}


def x_file(*entries, name="tweets"):
    return f"window.YTD.{name}.part0 = {json.dumps(entries, indent=2, ensure_ascii=False)}"


def x_protection(*actions):
    changes = (
        {"protectedHistory": {"protectedAt": f"2022-0{month}-01T00:00:00.000Z", "action": action}}
        for month, action in enumerate(actions, 1)
    )
    return {"data/protected-history.js": x_file(*changes, name="protected_history")}


def own_tweet(id, content="hello", **more):
    defaults = {"created_at": "2024-05-06T07:08:09.123Z", "visibility": "public"}
    return (
        json.dumps({"id": str(id), "content": content} | defaults | more, ensure_ascii=False) + "\n"
    )


def own_zip(files):
    return zipped({"manifest.json": '{"format": "microblog-archive", "version": 1}'} | files)


def zipped(files, method=zipfile.ZIP_DEFLATED):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", method) as archive:
        for name, content in files.items():
            archive.writestr(name, content)
    return packed.getvalue()


def as_file(content):
    return io.BytesIO(content.encode() if isinstance(content, str) else content)


def records_of(content, name="", kind=None):
    file = as_file(content)
    kind = reading.recognise(file, name=name, kind=kind, visibility="public")
    return list(reading.read(file, kind))


def import_file(user, content, *, kind=None, visibility="public", **options):
    """Imports the file. Returns the number of imported records, and the problems' causes."""
    outcomes = [
        importing.apply(batch, user_id=user.id, visibility=visibility, **options)
        for batch in importing.batches(records_of(content, kind=kind))
    ]
    causes = [problem.cause for outcome in outcomes for problem in outcome.problems]
    return sum(outcome.used for outcome in outcomes), causes


def import_with_videos(user, content):
    """Imports the file like `import_file`, and encodes videos whenever the import waits."""
    for _ in range(3):
        with suppress(TooMany):
            return import_file(user, content)
        while video := encoding.take_next():
            encoding.encode(video)
    raise AssertionError("the import still waits")


ACTOR = "https://toot.example/users/alice"
EVERYONE = "https://www.w3.org/ns/activitystreams#Public"


def toot(number, content="<p>hello</p>", *, to=(EVERYONE,), cc=(), **more):
    post = {
        "id": f"{ACTOR}/statuses/{number}",
        "type": "Note",
        "url": f"https://toot.example/@alice/{number}",
        "published": f"2023-05-04T10:{number % 60:02}:00Z",
        "attributedTo": ACTOR,
        "to": list(to),
        "cc": list(cc),
        "content": content,
    }
    return {"type": "Create", "actor": ACTOR, "object": post | more}


def outbox(*activities, indent=None):
    frame = {"@context": ["https://www.w3.org/ns/activitystreams"], "type": "OrderedCollection"}
    return json.dumps(frame | {"orderedItems": activities}, indent=indent, ensure_ascii=False)
