"""An activity may have 1 MiB, and the waiting ones are limited by their bytes, too."""

import json
import random
import string
from functools import partial

import orjson
import pytest

from benchmarks.activities import build_note
from common.fediverse.ids import tweet_uri, user_uri
from common.limits.media import MAX_ALT_LENGTH
from federation.models import Incoming, Unverified
from federation.protocol import uris
from federation.services.inbox import admitting, pool, verifying
from federation.services.runner import Runner
from grpc_services.clients.remote_tweets import MAX_FILES, MAX_URL_LENGTH
from grpc_services.domain.constants import MAX_RECIPIENTS
from grpc_services.domain.full_texts import MAX_WARNING_LENGTH
from tests.support.features.federating import tweet_of
from tests.support.races import run_concurrently
from tests.support.servers.peers import Person, rsa_key

# The share of one of the 10,000 rows in 256 MB.
BYTES_PER_ROW = 25_600
FOUR_BYTE_LETTERS = range(0x20000, 0x2A6D0)


def build_largest_note(actor_uri):
    """Returns a direct message that fills all that the inbox stores, with text that is random.

    Random text keeps PostgreSQL from compressing the row.
    """

    def url(length: int = MAX_URL_LENGTH) -> str:
        return (f"{actor_uri}/" + "".join(random.choices(string.ascii_letters, k=length)))[:length]

    def text(length: int) -> str:
        return "".join(map(chr, random.choices(FOUR_BYTE_LETTERS, k=length)))

    return build_note(actor_uri, "") | {
        "id": url(),
        "url": url(),
        "inReplyTo": url(uris.MAX_URL_BYTES),
        "content": text(40_000),
        "contentMap": None,
        "summary": text(MAX_WARNING_LENGTH),
        "to": [url() for _ in range(100)],
        "cc": [url() for _ in range(100)],
        "tag": [
            {"type": "Mention", "href": url(), "name": "n" * 64} for _ in range(MAX_RECIPIENTS)
        ],
        "attachment": [
            {"type": "Image", "url": url(uris.MAX_URL_BYTES), "name": text(MAX_ALT_LENGTH)}
            for _ in range(MAX_FILES)
        ],
    }


@pytest.fixture
def post_largest(fediverse):
    def post_largest(person):
        activity = person.activity("Create", build_largest_note(person.uri))
        return fediverse.post(person, orjson.dumps(activity)).status_code

    return post_largest


@pytest.fixture
def like(fediverse, post):
    uri = tweet_uri(post())
    return lambda person: fediverse.post(person, person.activity("Like", uri)).status_code


@pytest.fixture
def verify_only(fediverse):
    def verify_only():
        verifier = Runner(verifying.WORK, fediverse.client)
        while verifier.step():
            pass

    return verify_only


def list_sizes(model):
    return [len(json.dumps(row.activity)) for row in model.objects.all()]


def assert_holds_about(model, num_rows):
    """The table has the bytes of so many rows. Its last row may go beyond them."""
    sizes = list_sizes(model)
    assert 0.8 * num_rows * BYTES_PER_ROW < sum(sizes) < num_rows * BYTES_PER_ROW + max(sizes)


def long_article(person):
    html = "<p>" + "здравствуй " * 4300 + "</p>"
    return person.note(html, type="Article", name="Письмо", contentMap={"ru": html})


def test_a_long_article_arrives(fediverse, dora, follow):
    article = long_article(dora)

    fediverse.send(dora, "Create", article)

    excerpt = ("здравствуй " * 46)[:499] + "…"
    assert tweet_of(article).content == f"Письмо\n\n{excerpt}\n{article['id']}"


def test_a_long_article_can_be_looked_up(fediverse, dora, alice):
    article = long_article(dora)

    assert fediverse.look_up(article["id"]).tweet_id == tweet_of(article).id


def test_one_host_gets_only_its_share_of_the_pools_bytes(dora, emil, post_largest, like):
    statuses = [post_largest(dora) for _ in range(12)]

    assert_holds_about(Unverified, pool.MAX_POOLED_PER_HOST)
    assert (statuses[-1], like(dora), post_largest(emil)) == (429, 429, 202)


# PostgreSQL estimates the pool's size from the number of transactions.
@pytest.mark.django_db(transaction=True)
def test_the_pool_is_bounded_by_bytes_until_it_is_emptied(
    fediverse, post_largest, like, monkeypatch
):
    monkeypatch.setattr(pool, "MAX_POOL_SIZE", 150)
    monkeypatch.setattr(pool, "FULL_SECONDS", 0)
    people = [Person(fediverse.add_peer(), "dora") for _ in range(4)]

    statuses = [post_largest(person) for person in people * 4]

    assert_holds_about(Unverified, 150)
    assert (statuses[-1], like(people[0])) == (429, 429)
    fediverse.run()
    assert post_largest(Person(people[0].peer, "emil")) == 202


@pytest.mark.django_db(transaction=True)
def test_concurrent_requests_do_not_overfill_the_pool(fediverse, post_largest, monkeypatch):
    monkeypatch.setattr(pool, "MAX_POOL_SIZE", 300)
    people = [Person(fediverse.add_peer(), "dora") for _ in range(8)]

    for _ in range(4):
        run_concurrently([partial(post_largest, person) for person in people])

    sizes = list_sizes(Unverified)
    assert 0.8 * 300 * BYTES_PER_ROW < sum(sizes) < 300 * BYTES_PER_ROW + 8 * max(sizes)


def test_the_pools_limits_add_up_to_256_mb():
    most_places = pool.MAX_POOL_SIZE + pool._NUM_POOL_LOCKS * pool.MAX_PLACES_PER_ROW

    assert most_places * pool.PLACE_BYTES <= 256_000_000


def test_an_activity_that_would_store_more_than_a_row_may_is_refused(
    dora, post_largest, monkeypatch
):
    monkeypatch.setattr(pool, "MAX_PLACES_PER_ROW", 2)

    assert (post_largest(dora), Unverified.objects.count()) == (413, 0)


def test_a_hosts_backlog_is_bounded_by_bytes_until_it_is_handled(
    fediverse, dora, emil, alice, post_largest, like, monkeypatch
):
    for person in (dora, emil):
        fediverse.follow(person, alice)
    monkeypatch.setattr(admitting, "MAX_INCOMING_PER_HOST", 100)

    statuses = [post_largest(dora) for _ in range(12)]

    assert_holds_about(Incoming, 100)
    assert (statuses[-1], like(dora), like(emil)) == (429, 429, 202)
    fediverse.run()
    assert post_largest(dora) == 202


def test_new_keys_do_not_get_a_host_around_the_limit_of_its_backlog(
    peer, post_largest, like, verify_only, monkeypatch
):
    monkeypatch.setattr(admitting, "MAX_INCOMING_PER_HOST", 100)

    for number in range(12):
        post_largest(Person(peer, f"person{number}"))
        verify_only()

    assert_holds_about(Incoming, 100)
    assert like(Person(peer, "another")) == 429


@pytest.mark.parametrize(("cause", "status"), [("pool", 429), ("backlog", 429), ("key", 401)])
def test_a_large_body_that_cannot_be_stored_is_not_parsed(
    fediverse, dora, alice, monkeypatch, cause, status
):
    large_nonsense = b"{" * 100_000
    if cause != "pool":
        fediverse.follow(dora, alice)
    assert fediverse.post(dora, large_nonsense).status_code == 400

    if cause == "key":
        dora.key = rsa_key("new")
    else:
        monkeypatch.setattr(pool, "MAX_POOLED_PER_HOST", 1)
        monkeypatch.setattr(admitting, "MAX_INCOMING_PER_HOST", 1)
        fediverse.post(dora, dora.activity("Follow", user_uri(alice.id)))

    assert fediverse.post(dora, large_nonsense).status_code == status
