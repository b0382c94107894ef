"""Imports each file that a real Mastodon has exported. The people and posts in it exist."""

import re

import pytest

from accounts.models import (
    Block,
    DomainBlock,
    Follow,
    FollowRequest,
    ListMember,
    Mute,
    PeopleList,
    User,
)
from federation.models import DomainRule
from tests.support.factories import UserFactory
from tests.support.features import jobs
from tests.support.features.federating import HOST
from tests.support.servers.peers import Person
from tests.support.servers.recordings import Replay
from tests.unit.federation.test_archives import run_import  # noqa: F401 fixture
from tests.unit.federation.test_domains import confirm, preview
from tweets.models import Bookmark, Tweet

# ruff: noqa: F811 the fixture `run_import`


def name_of(user_id):
    return User.objects.get(id=user_id).public_name.partition("@")[0]


def list_targets(model):
    return {name_of(row.target_id) for row in model.objects.all()}


def list_follows():
    return list_targets(FollowRequest) | {name_of(row.following_id) for row in Follow.objects.all()}


def list_mutes():
    return {name_of(row.target_id): row.hides_notifications for row in Mute.objects.all()}


def list_lists():
    return {
        row.name: {
            name_of(member.target_id) for member in ListMember.objects.filter(list_id=row.id)
        }
        for row in PeopleList.objects.all()
    }


def describe_tweets():
    tweets = Tweet.objects.all()
    return {
        "visibilities": {
            name: tweets.filter(visibility=name).count()
            for name in ("unlisted", "followers", "mentioned")
        },
        "replies": [
            tweet.content for tweet in tweets.exclude(parent_id=None) if "long" not in tweet.content
        ],
        "quotes": [tweet.content for tweet in tweets.exclude(quote_of=None)],
        "not quotable": [
            tweet.content for tweet in tweets.filter(visibility="public", quote_policy="nobody")
        ],
        "warnings": [tweet.content[-18:] for tweet in tweets.exclude(content_warning="")],
    }


TWEETS = {
    "visibilities": {"unlisted": 1, "followers": 1, "mentioned": 1},
    "replies": ["second in thread"],
    "quotes": ["self quote"],
    "not quotable": ["nobody may quote"],
    "warnings": ["cw\n\nfollowers only"],
}
LISTS = {
    'Birds, "rare"': {"pal120", "far124", "mem128"},
    "Vögel 🐦 and a very long name of a list that goes …": {"pal121"},
    "Me too": {"far125", "leaver119"},
}
FOLLOWS = {"lock131", "mem128", "far125", "far124", "pal121", "pal120"}
# Each row has a function that reads the result, its expected value, and the number of problems.
MEMBERS_FILES = {
    "following_accounts.csv": (list_follows, FOLLOWS, 0),
    "lists.csv": (list_lists, LISTS, 0),
    "blocked_accounts.csv": (lambda: list_targets(Block), {"mem129", "far126", "pal122"}, 0),
    "muted_accounts.csv": (list_mutes, {"mem130": True, "far127": True, "pal123": False}, 0),
    "blocked_domains.csv": (
        lambda: {row.domain for row in DomainBlock.objects.all()},
        {"spam.example", "xn--bcher-kva.example"},
        0,
    ),
    "bookmarks.csv": (lambda: Bookmark.objects.count(), 5, 0),
    # Four posts lack their media, one has a poll, one locks the account, and one is a boost.
    "archive_outbox.json": (describe_tweets, TWEETS, 7),
}
EXPORTS = (*MEMBERS_FILES, "custom_filters.json", "domain_blocks.csv")


@pytest.fixture
def read(fediverse, alice, post):
    """Returns a function that reads a file, and creates the people and posts that it names."""
    replay = Replay(fediverse, alice)

    def read(name):
        text = replay.read_text(f"mastodon/{name}")
        if name.endswith(".json"):
            return text
        for username in set(re.findall(rf"(\w+)@{HOST}", text)):
            UserFactory.create(username=username)
        for peer in replay.peers.values():
            for username in set(re.findall(rf"(\w+)@{peer.host}", text)):
                Person(peer, username)
            for uri in re.findall(rf"{peer.url}/\S+", text):
                replay.serve(Person(peer, f"author{uri[-6:]}").note(id=uri))
        return re.sub(r"(?<=/ap/tweets/)\d+", lambda _: post(), text)

    return read


@pytest.mark.parametrize("name", MEMBERS_FILES)
def test_a_members_file_is_imported(name, read, run_import):
    read_result, expected, num_problems = MEMBERS_FILES[name]

    problems = run_import(content=read(name).encode(), name=name.removeprefix("archive_"))

    assert (read_result(), len(problems)) == (expected, num_problems), problems


def test_the_filters_are_refused(read, as_alice):
    name = "custom_filters.json"

    assert jobs.start_import(as_alice, read(name).encode(), name).status_code == 422


def test_an_administrators_blocks_become_rules(read, moderator):
    confirm(moderator, preview(moderator, read("domain_blocks.csv")))

    assert set(
        DomainRule.objects.values_list("domain", "severity", "reject_media", "reject_reports")
    ) == {
        ("spam.example", "suspend", False, False),
        ("loud.example", "silence", False, True),
        ("xn--bcher-kva.example", "noop", True, False),
        ("ok.spam.example", "suspend", False, False),
    }
