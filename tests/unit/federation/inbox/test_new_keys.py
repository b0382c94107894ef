"""A person's new key counts within minutes, although their server has cached the old one."""

import pytest

from common.fediverse.ids import user_uri
from federation.models import Unverified
from tests.support.servers.peers import pem_of, rsa_key
from tests.support.servers.profiles import MASTODON


@pytest.fixture
def server(serve):
    return serve(MASTODON)


@pytest.fixture
def xia(fediverse, server, alice):
    """The site has just fetched her key."""
    xia = server.add_person("xia")
    fediverse.follow(xia, alice)
    return xia


@pytest.fixture
def ask_to_follow(fediverse, xia, alice):
    def ask_to_follow():
        response = fediverse.post(xia, xia.activity("Follow", user_uri(alice.id)))
        fediverse.run()
        return response.status_code

    return ask_to_follow


def rotate(person):
    person.key = rsa_key("new")
    person.document["publicKey"]["publicKeyPem"] = pem_of(person.key)


def count_fetches(person):
    return sum(request.path == person.path for request in person.peer.received)


def test_a_new_key_is_fetched_five_minutes_after_the_old_one(fediverse, server, xia, ask_to_follow):
    rotate(xia)
    assert ask_to_follow() == 401

    fediverse.pass_time(minutes=5)

    assert (ask_to_follow(), server.take_types()) == (202, ["Accept"])


def test_an_accepted_request_outlasts_a_cached_key(fediverse, server, xia, ask_to_follow):
    fediverse.end_pauses()
    server.cache.read(xia.document)
    rotate(xia)
    assert ask_to_follow() == 202

    fediverse.pass_time(minutes=5)
    fediverse.run()

    assert server.take_types() == ["Accept"]


def test_forged_requests_cause_one_fetch_in_five_minutes_and_then_none(
    fediverse, xia, ask_to_follow
):
    xia.key = rsa_key("new")
    xia.peer.received.clear()

    for _ in range(11):
        ask_to_follow()
        fediverse.pass_time(minutes=1)
    assert count_fetches(xia) == 2
    for _ in range(3):
        fediverse.end_pauses()
        fediverse.run()

    assert (count_fetches(xia), Unverified.objects.count()) == (3, 0)


def test_a_url_that_is_no_key_is_still_fetched_once_an_hour(fediverse, xia, ask_to_follow):
    xia.peer.routes["/alias"] = xia.peer.routes[xia.path]
    xia.key_uri = f"{xia.peer.url}/alias"
    assert ask_to_follow() == 202

    fediverse.pass_time(minutes=50)

    assert ask_to_follow() == 401
