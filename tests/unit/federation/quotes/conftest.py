import pytest

from tests.support.features.federating import tweet_of


@pytest.fixture
def shown(as_alice):
    """Returns a remote post as alice sees it."""
    return lambda note: as_alice.get(f"/tweet/{tweet_of(note).id}").json()["tweet"]


@pytest.fixture
def notified(as_alice):
    """Returns the kinds of alice's notifications."""
    return lambda: [
        row["kind"] for row in as_alice.get("/users/me/notifications").json()["notifications"]
    ]


@pytest.fixture
def ask(fediverse, dora):
    """Sends dora's request for her note, and returns the responses."""

    def ask(note, **changes):
        fediverse.send(dora, "QuoteRequest", note["quote"], **{"instrument": note} | changes)
        return dora.peer.take()

    return ask
