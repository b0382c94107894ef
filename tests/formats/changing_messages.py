"""Writes direct messages with this code, for the code of an earlier release to change."""

from tests.support.features.drafts import make_due, save, schedule
from tests.support.features.messages import ids_of, send
from tests.support.features.timelines import Person

# Prints how each step ended.
_STEPS = """
import json
from hydration.read import load
from tweets import services
from tweets.services import scheduling
from {drafts_module} import post_draft

def attempt(step, **arguments):
    try:
        step(**arguments)
    except Exception as error:
        return type(error).__name__
    return "done"

print(json.dumps([
    attempt(services.edit_tweet, tweet_id={message}, user_id={author}, content="@carol two"),
    attempt(services.edit_tweet, tweet_id={message}, user_id={author}, content="three"),
    attempt(post_draft, draft_id={draft}, user_id={author}),
    attempt(scheduling.post_due_drafts),
    attempt(services.file_in_chats, tweet_ids=[{message}]),
    [one.is_visible for one in load([{message}], viewer_id={stranger})],
]))
"""


def write_messages(
    author: Person, reader: Person, stranger: Person, *, drafts_module: str
) -> tuple[int, str, str]:
    """Returns the ids of a message and of a draft, and the code that changes them.

    `drafts_module` is the release's module that has `post_draft`.
    """
    message = send(author, "@carol one", reader)
    draft = save(author.client, "@carol saved", recipient_ids=ids_of(reader))["id"]
    schedule(author.client, "@carol scheduled", recipient_ids=ids_of(reader))
    make_due()
    code = _STEPS.format(
        message=message,
        author=author.id,
        draft=draft,
        stranger=stranger.id,
        drafts_module=drafts_module,
    )
    return message, draft, code
