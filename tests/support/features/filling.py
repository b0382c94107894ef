"""Collections and posts that a peer serves when the site fills a profile or a thread."""

from django.utils import timezone

from common.ids import first_id_at
from federation.models import Fill
from tests.support.servers.peers import serve_json
from tweets.models import Tweet


def serve_page(person, name, **properties):
    """Serves a collection or a page, and returns its URL."""
    person.peer.routes[f"/{name}"] = serve_json({"id": f"{person.uri}/other", **properties})
    return f"{person.peer.url}/{name}"


def old_note(person, day, **properties):
    return person.note(f"day {day}", published=f"2020-01-{day:02}T00:00:00Z", **properties)


def add_replies(note, *replies):
    note["replies"] = {"first": {"items": [reply["id"] for reply in replies]}}


def stored_texts():
    return sorted(Tweet.objects.values_list("content", flat=True))


def let_time_pass(duration):
    for row in Fill.objects.all():
        Fill.objects.filter(id=row.id).update(id=first_id_at(timezone.now() - duration))
