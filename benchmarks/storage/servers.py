"""The other servers, and a busy account's day. No connection is made."""

import json
from collections.abc import Iterator, Mapping
from concurrent.futures import Future
from datetime import timedelta
from io import BytesIO
from uuid import uuid4

from django.utils import timezone
from PIL import Image

from benchmarks import activities
from benchmarks.activities import build_activity
from common.fediverse.ids import MEDIA_TYPE
from common.outgoing.client import Document
from hydration.shapes import Json

_HOST = "social.far.example"
_IMAGE_URL = f"https://{_HOST}/image.png"
_TEXT = 4 * "We rowed up to the old bridge, and turned in the fog. " + "#rowing"


class Servers:
    """Takes the place of `common.outgoing.client.Client`."""

    def __init__(self) -> None:
        image = BytesIO()
        Image.new("RGB", (16, 16)).save(image, "PNG")
        self._documents = {_IMAGE_URL: Document(200, "image/png", "", image.getvalue())}

    def get(self, url: str, headers: Mapping[str, str], *, max_bytes: int) -> Future[Document]:
        future = Future[Document]()
        future.set_result(self._documents[url])
        return future

    def add_person(self) -> Json:
        name = uuid4().hex[:10]
        uri, subject = f"https://{_HOST}/users/{name}", f"acct:{name}@{_HOST}"
        link = {"rel": "self", "type": MEDIA_TYPE, "href": uri}
        self._serve(
            f"https://{_HOST}/.well-known/webfinger?resource={subject}",
            {"subject": subject, "links": [link]},
        )
        person = {
            "id": uri,
            "type": "Person",
            "preferredUsername": name,
            "summary": _TEXT,
            "inbox": f"https://{_HOST}/inbox",
            "publicKey": {
                "id": f"{uri}#main-key",
                "owner": uri,
                "publicKeyPem": activities.get_pem(),
            },
        }
        return self._serve(uri, person)

    def list_day(self, actor_uri: str, *, has_image: bool) -> Iterator[Json]:
        """Yields 20 activities: 10 posts, 4 replies, 4 reposts, an edit and a deletion.

        Two replies and the reposts concern six posts of two strangers, who never appear again. The
        deletion leaves a gap in a thread. Then come six forwarded replies of three more strangers.
        """
        strangers = [self.add_person()["id"] for _ in range(2)]
        their_uris = [self._add_note(uri)["id"] for uri in strangers * 3]
        notes = [self._add_note(actor_uri) for _ in range(10)]
        if has_image:
            notes[1]["attachment"] = {
                "type": "Document",
                "mediaType": "image/png",
                "url": _IMAGE_URL,
            }
        middle = self._add_note(actor_uri, inReplyTo=notes[0]["id"])
        replies = [
            self._add_note(actor_uri, inReplyTo=uri) for uri in (middle["id"], *their_uris[:2])
        ]
        yield from (
            build_activity(actor_uri, "Create", note) for note in (*notes, middle, *replies)
        )
        yield from (build_activity(actor_uri, "Announce", uri) for uri in their_uris[2:])
        changes = {"summary": "Fog", "updated": (timezone.now() + timedelta(seconds=1)).isoformat()}
        yield build_activity(actor_uri, "Update", notes[-1] | changes)
        yield build_activity(actor_uri, "Delete", middle["id"])
        repliers = [self.add_person()["id"] for _ in range(3)]
        for uri, parent in zip(repliers * 2, notes, strict=False):
            yield build_activity(uri, "Create", self._add_note(uri, inReplyTo=parent["id"]))

    def _add_note(self, actor_uri: str, **properties: str) -> Json:
        note = activities.build_note(actor_uri, _TEXT) | properties
        return self._serve(note["id"], note)

    def _serve(self, url: str, document: Json) -> Json:
        self._documents[url] = Document(200, MEDIA_TYPE, "", json.dumps(document).encode())
        return document
