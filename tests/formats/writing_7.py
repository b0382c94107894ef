"""Writes the names, settings and waiting events that format 7 added to a public site.

New users write them, so that the data of the earlier formats is not affected.
"""

from tests.formats.credentials import Credentials
from tests.formats.moderating_4 import create_invitation
from tests.formats.people import Site
from tests.formats.writing_6 import register_with_a_typo

# Amelie hides her tweets from the search, and the administrator has changed boris's address. Boris
# follows chloe, whose last tweets are still waiting events.
PEOPLE = ("amelie", "boris", "chloe")
DISPLAY_NAME = "Özgür Müller"  # amelie's
FOLDED_QUERIES = ("ozgur", "mueller")
UNSEARCHABLE, SEARCHABLE = "My capybara sleeps", "My capybara swims"
WAITING_TWEETS = (
    IN_QUEUES := "@boris this event waits in the queues",
    IN_OUTBOX := "@boris this event waits in the outbox",
)

# Serves requests as a web process does while its relay and its workers are stopped.
SERVING_WITHOUT_WORKERS = """
from django.conf import settings
from django.core.servers import basehttp

settings.BACKGROUND_THREADS = []
basehttp.run("127.0.0.1", {port}, basehttp.get_internal_wsgi_application(), threading=True)
"""
# Moves the events into the queues. The messages for notifications come back from the dead letters.
QUEUEING = """
from django.core.management import call_command

from messaging.broker import broker, dead_queue
from messaging.models import QueuedMessage
from messaging.relay import relay_all

relay_all(broker())
assert QueuedMessage.objects.filter(queue="notifications").update(queue=dead_queue("notifications"))
call_command("dead_letters", "send-back", "notifications")
"""


def write(site: Site, credentials: Credentials) -> list[str]:
    """Writes the data, and returns the ids of the new tweets. The moderator must be logged in."""
    code = create_invitation(site, credentials, "For the book club", max_uses=len(PEOPLE))
    for name in ("amelie", "chloe"):
        site.register(name, invitation=code)
    register_with_a_typo(site, "boris", code)

    site.do("amelie", "PATCH", "/users/me", display_name=DISPLAY_NAME, hides_from_search=True)
    site.do("boris", "POST", "/users/chloe/follow")
    return [site.post("amelie", UNSEARCHABLE), site.post("boris", SEARCHABLE)]


def post_waiting(site: Site, text: str) -> None:
    """Posts a tweet that changes no recorded response, because only chloe's followers read it."""
    site.post("chloe", text, visibility="followers")
