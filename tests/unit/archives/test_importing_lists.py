"""Imported follows, blocks, mutes and bookmarks keep the rules of a person's own requests."""

import json
from datetime import timedelta

import pytest
from django.utils import timezone

from accounts import services as accounts
from accounts.models import (
    Block,
    Filter,
    Follow,
    FollowRequest,
    ListMember,
    Mute,
    PeopleList,
    TagFollow,
    User,
)
from common.errors import NotFound
from messaging.models import OutboxEvent
from tests.support.factories import TweetFactory
from tests.support.features.jobs import export
from tests.support.samples.archives import BLOCKS, FOLLOWS, MUTES, import_file, own_zip
from tweets.models import Bookmark

ELSEWHERE = "this is on another site"


def test_a_locked_account_is_asked(alice, bob, carol):
    User.objects.filter(id=carol.id).update(locked=True)
    assert import_file(alice, FOLLOWS) == (2, [ELSEWHERE])
    assert Follow.objects.get().following_id == bob.id
    assert FollowRequest.objects.get().target_id == carol.id


@pytest.mark.core
@pytest.mark.parametrize(
    ("kind", "model"), [("follows", Follow), ("blocks", Block), ("mutes", Mute)]
)
def test_twice_equals_once(alice, bob, carol, kind, model):
    for _ in range(2):
        assert import_file(alice, BLOCKS, kind=kind) == (2, [ELSEWHERE])
        assert model.objects.count() == OutboxEvent.objects.count() == 2


def test_the_limit_on_follows_holds(alice, bob, carol, settings):
    settings.MAX_FOLLOWING = 1
    used, causes = import_file(alice, FOLLOWS)
    assert used == 1
    assert causes[0].startswith("this exceeds the limit of 1 ")


def test_a_namesake_on_another_site_is_not_followed(alice, bob, settings):
    settings.ALLOWED_HOSTS, settings.SITE_URL = ["*"], "https://here.example"
    assert import_file(alice, "bob@example.org", kind="follows") == (0, [ELSEWHERE])
    assert import_file(alice, "@Bob@Here.Example", kind="follows") == (1, [])


def test_a_blocker_looks_like_an_unknown_account(alice, bob):
    accounts.block(user_id=bob.id, target_id=alice.id)
    _, causes = import_file(alice, "bob\nnobody\nalice", kind="follows")
    assert causes == ["there is no such user"] * 2 + ["this is your own account"]


def test_a_timed_mute_keeps_its_end(alice, bob, carol):
    accounts.mute(user_id=alice.id, target_id=bob.id, duration=60)
    assert import_file(alice, MUTES) == (2, [])
    assert Mute.objects.get(target_id=bob.id).until
    assert not Mute.objects.get(target_id=carol.id).hides_notifications


def test_only_visible_tweets_are_bookmarked(alice, bob):
    seen, hidden = (TweetFactory(user_id=bob.id, visibility=one) for one in ("public", "followers"))
    links = "".join(f"http://localhost/t/{id}\n" for id in (seen.id, hidden.id, 7, seen.id))
    assert import_file(alice, links) == (2, ["there is no such tweet"] * 2)
    assert Bookmark.objects.get().tweet_id == seen.id


def test_a_suspended_account_imports_nothing(alice, bob):
    User.objects.filter(id=alice.id).update(suspended_at=timezone.now())
    with pytest.raises(NotFound):
        import_file(alice, FOLLOWS)


@pytest.mark.core
def test_our_archive_brings_lists_muted_words_and_hashtags(alice, bob, carol, sign_in):
    made = accounts.create_list(user_id=alice.id, name="=Friends")
    for member in (bob, carol):
        accounts.add_member(user_id=alice.id, list_id=made.id, target_id=member.id)
    options = {"phrase": "cup", "whole_word": False, "action": "warn"}
    muted = accounts.create_filter(user_id=alice.id, contexts=["home"], duration=3600, **options)
    accounts.follow_tag(user_id=alice.id, tag="snow", name="Snow")
    archive = export(sign_in(alice)).fp.getvalue()

    for _ in range(2):
        assert import_file(carol, archive) == (5, [])

    copy = PeopleList.objects.get(user=carol, name="=Friends")
    assert {one.target for one in ListMember.objects.filter(list_id=copy.id)} == {bob, carol}
    until = Filter.objects.get(user=carol, contexts="home", **options).until
    assert abs(until - muted.until) < timedelta(minutes=1)
    assert TagFollow.objects.get(user=carol).name == "Snow"


def test_preferences_keep_the_rules_of_requests(alice, bob):
    word = {"phrase": "cup", "whole_word": True, "action": "hide", "contexts": ["home"]}
    changes = [{"phrase": "a" * 101}, {"until": "2021-01-01T00:00:00Z"}, {"contexts": 1}]
    changes += [{"action": "burn"}, {"until": "2021-01-01"}, {"contexts": ["attic"]}]
    files = {
        "manifest.json": '{"format": "microblog-archive", "version": 1, "host": "example.org"}',
        "muted_words.jsonl": "\n".join(json.dumps(word | change) for change in changes),
        "hashtags.jsonl": '{"tag": "no tag"}',
        "lists.jsonl": '{"name": "Friends", "members": [{"username": "bob"}]}',
    }
    used, causes = import_file(alice, own_zip(files))
    assert (used, len(causes), causes[-1]) == (1, 8, ELSEWHERE)
    assert causes[0] == "phrase: must have at most 100 characters"
    assert not Filter.objects.exists()


def test_a_timed_mute_in_our_archive_does_not_become_endless(alice, bob, carol, sign_in):
    accounts.mute(user_id=alice.id, target_id=bob.id, duration=3600)
    assert import_file(carol, export(sign_in(alice)).fp.getvalue()) == (1, [])
    assert Mute.objects.get(user=carol).until


@pytest.mark.parametrize(
    ("name", "encoding", "num_problems"),
    [("Żółw", "cp1250", 1), ("Niños", "cp850", 1), ("Niños", "utf-8", 0), ("Choir", "cp850", 0)],
)
def test_a_name_in_a_guessed_code_page_is_reported_once(
    alice: User, bob: User, carol: User, name: str, encoding: str, num_problems: int
) -> None:
    text = f"{name};@bob;Bob López\nBand;@bob\n{name};@carol\n"

    _, causes = import_file(alice, text.encode(encoding), kind="lists")

    assert ["as UTF-8" in cause for cause in causes] == [True] * num_problems
    assert ListMember.objects.count() == 3
