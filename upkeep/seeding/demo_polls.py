"""The demo's open poll, which is at the top of alice's feed, and her direct messages."""

from collections.abc import Callable, Mapping, Sequence
from datetime import timedelta

from accounts.models import User
from grpc_services.clients import polls
from grpc_services.clients.tweets import MENTIONED
from tweets.models import Tweet, Vote
from tweets.rules.polls import start_poll
from tweets.services import file_in_chats, repair_polls

_QUESTION = "One free week in spring and a rail pass. Which night train should I take?"
_VOTERS = {
    "Hamburg to Stockholm": ("carol", "heidi", "oskar"),
    "Vienna to Venice": ("erin", "grace", "ivan", "mia", "noor"),
    "Paris to Briançon": ("dave", "judy"),
}
_MESSAGES = (
    ("bob", "@alice I change trains in Hamburg on Saturday, with two hours to spare. Coffee?"),
    ("alice", "@bob Yes! I'll bring a loaf for the journey. When do you arrive?"),
    ("bob", "@alice 10:42, platform 13. Is the rye one too much to hope for?"),
)


def make_tweets(write: Callable[[str, str, timedelta], Tweet]) -> list[Tweet]:
    """Returns the poll, then the direct messages. `write` takes an author, content and age."""
    question = write("bob", _QUESTION, timedelta(minutes=20))
    question.poll = polls.dump(start_poll({"options": list(_VOTERS), "expires_in": 7 * 24 * 3600}))
    messages = [
        write(author, content, timedelta(hours=30 - number))
        for number, (author, content) in enumerate(_MESSAGES)
    ]
    for message in messages:
        message.visibility = MENTIONED
    return [question, *messages]


def add_votes_and_chat(tweets: Sequence[Tweet], users: Mapping[str, User]) -> None:
    """Adds the votes and the chat for the saved result of `make_tweets`."""
    question, *messages = tweets
    Vote.objects.bulk_create(
        Vote(tweet_id=question.id, user_id=users[name].id, choices=str(option))
        for option, names in enumerate(_VOTERS.values())
        for name in names
    )
    repair_polls([question.id])
    # `is_scheduled` keeps the chat from being marked as read, which would change the notifications.
    file_in_chats([message.id for message in messages], is_scheduled=True)
