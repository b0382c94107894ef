"""An import never adds a reader."""

import json
from typing import Any

import pytest
from pytest_django import Settings

from accounts.models import User
from archives.importing import applying
from tests.support.features import jobs
from tests.support.features.timelines import Person
from tests.support.samples.archives import (
    ACTOR,
    import_file,
    outbox,
    own_tweet,
    own_zip,
    toot,
    x_file,
    x_protection,
    x_tweet,
    zipped,
)
from tweets.models import Tweet

FOR_FOLLOWERS = outbox(toot(1, to=[f"{ACTOR}/followers"]))
OWN_FOR_FOLLOWERS = {
    "manifest.json": '{"format": "microblog-archive", "version": 1, "members_only": false}',
    "tweets.jsonl": own_tweet(1, visibility="followers"),
}


def export(user: User) -> bytes:
    client = Person(user).client
    jobs.export(client)
    return client.get("/users/me/export").getvalue()


def start(user: User, content: bytes, **fields: str) -> Any:
    response = jobs.start_import(Person(user).client, content, "archive.zip", **fields)
    jobs.run_jobs()
    return response


def visibilities(user: User) -> list[str]:
    tweets = Tweet.objects.filter(user_id=user.id).order_by("id")
    return list(tweets.values_list("visibility", flat=True))


def older_archive(url: str) -> bytes:
    manifest = {"format": "microblog-archive", "version": 1, "url": url}
    return zipped({"manifest.json": json.dumps(manifest), "tweets.jsonl": own_tweet(1)})


def mastodon_zip(*, locked: bool, posts: str = FOR_FOLLOWERS) -> bytes:
    actor = json.dumps({"manuallyApprovesFollowers": locked})
    return zipped({"outbox.json": posts, "actor.json": actor})


def test_a_public_site_asks_who_may_read_what_was_written_for_members(
    alice: User, bob: User, settings: Settings
) -> None:
    settings.MEMBERS_ONLY = True
    Person(alice).post("for the club")
    archive = export(alice)
    settings.MEMBERS_ONLY = False

    assert "members-only site" in start(bob, archive).text
    assert visibilities(bob) == []

    start(bob, archive, visibility="unlisted")
    assert visibilities(bob) == ["unlisted"]


@pytest.mark.parametrize("members_only", [True, False])
def test_sites_of_one_kind_need_no_choice(
    alice: User, bob: User, settings: Settings, members_only: bool
) -> None:
    settings.MEMBERS_ONLY = members_only
    Person(alice).post("hello")

    start(bob, export(alice))

    assert visibilities(bob) == ["public"]


@pytest.mark.parametrize(
    ("content", "members_only", "status"),
    [
        (older_archive("https://other.example"), False, 422),
        (own_tweet(1).encode(), False, 422),
        (older_archive("https://other.example"), True, 202),
        (older_archive("https://our.example"), False, 202),
    ],
    ids=["another site", "no manifest", "into a club", "this site"],
)
def test_an_archive_that_does_not_describe_its_site_needs_a_choice(
    bob: User, settings: Settings, content: bytes, members_only: bool, status: int
) -> None:
    settings.SITE_URL, settings.MEMBERS_ONLY = "https://our.example", members_only

    assert start(bob, content).status_code == status


def test_a_job_that_lacks_the_choice_publishes_nothing(bob: User) -> None:
    import_file(bob, older_archive("https://other.example"), visibility=None)

    assert visibilities(bob) == ["followers"]


def test_a_refused_follower_stays_out_after_a_move(
    alice: User, bob: User, carol: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(applying, "_BATCH_WEIGHT", 1)
    Person(alice).client.patch("/users/me", {"locked": True})
    for visibility in ("followers", "public", "followers"):
        Person(alice).post("hello", visibility=visibility)

    _, causes = import_file(bob, export(alice), visibility=None)

    stranger = Person(carol).client
    assert stranger.post("/users/bob/follow").json()["user"]["relation"]["requested"]
    assert len(stranger.get("/users/bob/tweets").json()["tweets"]) == 1
    assert visibilities(bob) == ["followers", "public", "followers"]
    assert sum("is now locked" in cause for cause in causes) == 1


@pytest.mark.parametrize(
    ("content", "visibility", "locks"),
    [
        (mastodon_zip(locked=True), None, True),
        (mastodon_zip(locked=True), "public", True),
        (mastodon_zip(locked=True), "mentioned", False),
        (mastodon_zip(locked=False), None, False),
        (FOR_FOLLOWERS, None, True),
        (outbox(toot(1)), None, False),
        (zipped({"data/tweets.js": x_file(x_tweet(1))} | x_protection("Protect")), None, True),
        (x_file(x_tweet(1)), "followers", True),
        (own_zip(OWN_FOR_FOLLOWERS | {"profile.json": '{"locked": false}'}), None, False),
    ],
    ids=lambda value: value if value in ("public", "mentioned", "followers") else "",
)
def test_tweets_for_followers_lock_the_account_unless_anybody_could_follow(
    bob: User, content: bytes | str, visibility: str | None, locks: bool
) -> None:
    import_file(bob, content, visibility=visibility)

    assert User.objects.get(id=bob.id).locked == locks


@pytest.mark.parametrize(
    "post",
    [
        toot(1, localOnly=True),
        toot(1, "<p>between us \N{EYE}</p>"),
        toot(1, "<p>between us \N{EYE}</p>", to=[f"{ACTOR}/followers"]),
    ],
    ids=["Hometown", "glitch-soc", "for followers"],
)
def test_a_local_only_post_locks_the_account_and_narrows_no_other_post(
    bob: User, post: dict[str, Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(applying, "_BATCH_WEIGHT", 1)

    start(bob, mastodon_zip(locked=False, posts=outbox(post, toot(2))))

    assert User.objects.get(id=bob.id).locked
    assert visibilities(bob) == ["followers", "public"]


@pytest.mark.parametrize(
    ("content", "visibility"),
    [
        (outbox(toot(1)).encode(), "followers"),
        (mastodon_zip(locked=False, posts=outbox(toot(1))), "followers"),
        (mastodon_zip(locked=True, posts=outbox(toot(1))), "public"),
    ],
    ids=["unknown", "open", "locked"],
)
def test_a_locked_account_keeps_tweets_public_only_if_a_locked_account_wrote_them(
    bob: User, content: bytes, visibility: str
) -> None:
    Person(bob).client.patch("/users/me", {"locked": True})

    start(bob, content)

    assert visibilities(bob) == [visibility]


def test_the_lock_of_an_import_does_not_hinder_the_next_one(bob: User) -> None:
    posts = outbox(toot(1), toot(2, to=[f"{ACTOR}/followers"]))
    start(bob, posts.encode())

    _, causes = import_file(bob, mastodon_zip(locked=False, posts=posts), visibility=None)

    assert not any("for more readers" in cause for cause in causes)


def test_the_followers_of_a_club_were_not_just_anybody(
    alice: User, bob: User, settings: Settings
) -> None:
    settings.MEMBERS_ONLY = True
    Person(alice).post("hello", visibility="followers")
    archive = export(alice)
    settings.MEMBERS_ONLY = False

    import_file(bob, archive, visibility="public")

    assert User.objects.get(id=bob.id).locked


def test_an_import_that_writes_nothing_does_not_lock_again(bob: User) -> None:
    import_file(bob, FOR_FOLLOWERS)
    Person(bob).client.patch("/users/me", {"locked": False})

    import_file(bob, FOR_FOLLOWERS)

    assert not User.objects.get(id=bob.id).locked


def test_imported_messages_are_listed_apart_from_the_profile(alice: User, bob: User) -> None:
    import_file(alice, own_tweet(1, "post") + own_tweet(2, "message", visibility="mentioned"))

    def read(reader: User, tab: str) -> list[str]:
        tweets = Person(reader).client.get("/users/alice/tweets", {"only": tab}).json()["tweets"]
        return [tweet["content"] for tweet in tweets]

    assert (read(alice, "tweets"), read(alice, "private")) == (["post"], ["message"])
    assert read(bob, "private") == []


def test_pins_keep_their_order(
    alice: User, bob: User, carol: User, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(applying, "_BATCH_WEIGHT", 2)
    ids = {name: Person(alice).post(name) for name in "ABC"}
    for name in "CAB":
        Person(alice).client.post(f"/tweet/{ids[name]}/pin")

    import_file(bob, export(alice))
    import_file(carol, export(bob))

    for user in (alice, bob, carol):
        pinned = Person(user).client.get(f"/users/{user.username}/tweets").json()["pinned"]
        assert [tweet["content"] for tweet in pinned] == ["B", "A", "C"]
