"""On every way of writing, only a handle that was typed whole makes a remote reader."""

import pytest
from hypothesis import given
from hypothesis import settings as hypothesis_settings
from hypothesis import strategies as st

from common.fediverse.ids import user_uri
from tests.support.features.federating import share
from tests.support.features.remote import make_remote_tweet, make_remote_user
from tests.unit.access.test_typed_names import FOLLOWERS, MESSAGE, Author, every_way, words
from tests.unit.federation.test_gateways import no_spare_thread  # noqa: F401 fixture
from tweets import selectors
from tweets.models import Draft, IdempotencyKey, Tweet

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("no_spare_thread")]

NEAR_MISSES = (
    "anna.b.c@far.example",
    "anna.@far.example",
    "anna@far.example.org",
    "anna@far.example:8443",
    "anna@far.exampleです",
    "annaé@far.example",
    "anna@far",
)


@pytest.fixture
def author(db, fediverse):
    author = Author()
    for user in (author.user, *author.others):
        share(user)
    return author


@pytest.fixture
def owners(author, fediverse, dora):
    """Maps each name that a test may type to the id of its reader, or None."""
    fediverse.send(dora, "Follow", user_uri(author.user.id))
    fediverse.set_rule(dora.peer)
    make_remote_user("anna@far.example")  # she loses the handle below
    return {
        "anna": author.others[0].id,
        "anna@far.example": make_remote_user("anna@far.example").id,
        "Anna.B@FAR.example": make_remote_user("anna.b@far.example").id,
        "anna@bücher.example": make_remote_user("anna@xn--bcher-kva.example").id,
        "anna-@far.example:8443": make_remote_user("anna-@far.example:8443").id,
        dora.handle: None,
    }


@every_way
def test_only_whole_handles_make_readers(author, owners, write, pytestconfig):
    names = st.sampled_from(list(owners)) | st.sampled_from([*owners, *NEAR_MISSES])

    @hypothesis_settings(max_examples=60 if pytestconfig.getoption("--full") else 8)
    @given(
        st.lists(names, min_size=1, max_size=3),
        st.sampled_from(["", ".", ",", ":", "!", "..."]),
        st.sampled_from([MESSAGE, FOLLOWERS]),
    )
    def check(typed, punctuation, visibility):
        Tweet.objects.update(content="earlier")
        Draft.objects.all().delete()
        IdempotencyKey.objects.all().delete()
        meant = set(map(owners.get, typed))

        write(author, "".join(f"@{name}{punctuation} " for name in typed) + "secret", visibility)

        tweet = Tweet.objects.filter(content__contains="secret").first()
        if visibility == MESSAGE and None in meant:
            assert tweet is None
        else:
            assert set(selectors.get_tweet(tweet.id).recipient_ids) == meant - {None}

    check()


def test_the_names_in_a_remote_text_make_no_readers(author):
    sender = make_remote_user()

    @hypothesis_settings(max_examples=10)
    @given(st.lists(words, min_size=1, max_size=3), st.sampled_from([MESSAGE, FOLLOWERS]))
    def check(typed, visibility):
        Tweet.objects.update(content="earlier")
        text = " ".join([*map("".join, typed), "@annab@our.example secret"])

        make_remote_tweet(sender, text, to=author.others[:1], visibility=visibility)

        assert author.find_readers() == {"anna"}

    check()
