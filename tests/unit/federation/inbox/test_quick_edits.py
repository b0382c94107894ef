"""A server that writes whole seconds gives a quick edit the time of its post."""

import pytest
from django.utils import timezone

from tests.support.features.federating import tweet_of
from tests.support.servers.peers import edit_of
from tweets.models import TweetVersion


@pytest.fixture
def times():
    second = timezone.now().isoformat(timespec="seconds")
    return {"published": second, "updated": second}


@pytest.mark.parametrize("has_updated", [False, True])
def test_an_edit_in_the_second_of_its_post_is_applied_once(
    fediverse, dora, follow, feed, times, has_updated
):
    note = dora.note("first", **(times if has_updated else {"published": times["published"]}))
    edit = note | times | {"content": "second"}

    fediverse.send(dora, "Create", note)
    fediverse.send(dora, "Update", edit)
    fediverse.send(dora, "Update", edit)
    fediverse.send(dora, "Create", note)

    assert feed() == ["second"]
    assert [version.content for version in TweetVersion.objects.all()] == ["first"]

    fediverse.send(dora, "Update", edit_of(edit, content="third"))
    fediverse.send(dora, "Update", edit)
    assert feed() == ["third"]


def test_such_an_edit_may_overtake_its_post(fediverse, dora, follow, feed, times):
    note = dora.note("first", **times)

    fediverse.send(dora, "Update", note | {"content": "second"})
    fediverse.send(dora, "Create", note)

    assert feed() == ["second"]


def test_such_an_edit_is_fetched_if_the_update_only_names_the_post(
    fediverse, dora, follow, feed, times
):
    note = fediverse.publish(dora, "first", published=times["published"])

    note |= times | {"content": "second"}
    fediverse.send(dora, "Update", note["id"])

    assert feed() == ["second"]


@pytest.mark.parametrize("types", [("Create", "Update"), ("Update", "Create")])
def test_an_update_that_changes_nothing_is_no_edit(fediverse, dora, follow, times, types):
    note = dora.note(**times)

    fediverse.send(dora, types[0], note)
    fediverse.send(dora, types[1], note)

    assert (tweet_of(note).edited_at, TweetVersion.objects.count()) == (None, 0)
