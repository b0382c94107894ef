"""The quotes of a peer's people, and their responses to the site's quotes."""

from typing import Any
from urllib.parse import urlsplit
from uuid import uuid4

from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import Person, serve_json

Json = dict[str, Any]


def can_quote(*automatic: str, **others: Any) -> Json:
    """Returns the property of a post with this policy."""
    return {"interactionPolicy": {"canQuote": {"automaticApproval": [*automatic], **others}}}


def add_stamp(author: Person, quoted_uri: str, quote_uri: str, **changes: Any) -> str:
    """Makes the author's server serve a stamp, and returns its id."""
    path = f"/stamps/{uuid4().hex}"
    stamp = {
        "id": author.peer.url + path,
        "type": "QuoteAuthorization",
        "attributedTo": author.uri,
        "interactingObject": quote_uri,
        "interactionTarget": quoted_uri,
    }
    author.peer.routes[path] = serve_json(stamp | changes)
    return stamp["id"]


def remove_stamp(author: Person, uri: str, status: int = 404) -> None:
    author.peer.routes[urlsplit(uri).path] = respond(status)


class Quoting:
    """The part of an `acting_peers.Server` that handles quotes."""

    def __init__(self, server: Any) -> None:
        self.server, self.asks = server, server.profile.asks_to_quote
        self.approved: dict[str, str] = {}  # the site's stamps, by the server's own quotes
        self.issued: dict[str, tuple[Person, str]] = {}  # its own stamps, by the site's quotes

    def quote(self, person: Person, uri: str, text: str) -> Json:
        link = f'RE: <a href="{uri}">{uri}</a>'
        if not self.asks:
            content = f"<p>{text}<br><br>{link}</p>"
            return self.server.post(person, content, quoteUrl=uri, _misskey_quote=uri)
        content = f'<p class="quote-inline">{link}</p><p>{text}</p>'
        post = self.server.post(person, content, quote=uri)
        self._send(person, "QuoteRequest", uri, instrument=dict(post))
        return post

    def revoke(self, quote_uri: str) -> None:
        author, uri = self.issued.pop(quote_uri)
        remove_stamp(author, uri)
        self._send(author, "Delete", {"id": uri, "type": "QuoteAuthorization"})

    def apply(self, activity: Json) -> bool:
        """Returns whether the site's activity concerns a quote."""
        object = activity["object"]
        match activity["type"], object["type"] if isinstance(object, dict) else "":
            case "QuoteRequest", _:
                if self.asks:
                    self._respond(activity)
            case "Accept", "QuoteRequest":
                self.approved[object["instrument"]] = activity["result"]
            case "Reject", "QuoteRequest":
                self.approved.pop(object.get("instrument"), None)
            case "Delete", "QuoteAuthorization":
                self.approved = {q: uri for q, uri in self.approved.items() if uri != object["id"]}
            case _:
                return False
        return True

    def _respond(self, request: Json) -> None:
        quoted, quote_uri = self.server.posts.get(request["object"]), request["instrument"]["id"]
        if quoted and quote_uri not in self.issued:
            author = self.server.people[quoted["attributedTo"]]
            stamp = add_stamp(author, quoted["id"], quote_uri)
            self.issued[quote_uri] = (author, stamp)
            self._send(author, "Accept", request | {"instrument": quote_uri}, result=stamp)

    def _send(self, person: Person, type: str, object: Any, **properties: Any) -> None:
        self.server.outbox.append((person, person.activity(type, object, **properties)))
