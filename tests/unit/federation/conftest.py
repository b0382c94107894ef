import logging
from collections import Counter
from functools import partial

import pytest
from django.test import Client

from common.observability.metrics import FEDERATION_ACTIVITIES
from tests.support.features.federating import share
from tests.support.features.moderation import make_moderator
from tests.support.servers.acting_peers import Server
from tests.support.servers.peers import Person
from tests.unit.mastodon_api.conftest import alices  # noqa: F401 fixture
from tests.unit.web.conftest import visit  # noqa: F401 fixture


@pytest.fixture
def alice(alice, fediverse):
    """An author who shares with other servers. bob and carol have not been asked."""
    return share(alice)


@pytest.fixture
def as_alice(alice, sign_in):
    return sign_in(alice)


@pytest.fixture
def post(as_alice):
    def post(content="hello", client=as_alice, **fields):
        response = client.post("/tweet", {"content": content, **fields})
        assert response.status_code == 200, response.content
        return response.json()["tweet"]["id"]

    return post


@pytest.fixture(autouse=True)
def _no_unexpected_errors(caplog):
    """Fails if a worker has logged an exception. The workers themselves go on after one."""
    yield
    records = caplog.get_records("call")
    assert [
        record.exc_text for record in records if record.exc_info and record.levelno >= logging.ERROR
    ] == []


@pytest.fixture
def results():
    """Returns the results that the metric of activities has counted during the test."""

    def read():
        samples = FEDERATION_ACTIVITIES.collect()[0].samples
        return Counter({s.labels["result"]: s.value for s in samples if s.name.endswith("_total")})

    before = read()
    return lambda: dict(read() - before)


@pytest.fixture
def moderator(fediverse):
    """A moderator's browser, which is signed in to the admin."""
    client = Client()
    client.force_login(make_moderator("mona"))
    return client


@pytest.fixture
def follow(fediverse, alice, dora):
    """The accepted `Follow` by which alice follows dora."""
    return fediverse.follow_remote(alice, dora)


@pytest.fixture
def emil(fediverse):
    """A person on a third server."""
    return Person(fediverse.add_peer(), "emil")


@pytest.fixture
def feed(as_alice):
    """Returns the texts in alice's feed."""
    return lambda: [tweet["content"] for tweet in as_alice.get("/feed").json()["tweets"]]


@pytest.fixture
def serve(fediverse):
    """Returns a function that starts a server with the habits of a profile."""
    return partial(Server, fediverse)
