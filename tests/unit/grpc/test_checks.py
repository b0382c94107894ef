"""The services check the content of each call, in one process and between two."""

from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial
from typing import Any

import pytest

from accounts.models import User
from common.errors import Invalid, Malformed, ServiceError
from common.ids import MAX_ID
from common.limits.media import MAX_ALT_LENGTH
from common.storage import uploads
from grpc_services.clients import (
    enforcement,
    imports,
    media,
    moderation,
    own_data,
    remote_images,
    remote_people,
    remote_tweets,
    sessions,
    sharing,
    tag_follows,
    tweets,
)
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.remote_images import UploadResult
from grpc_services.clients.remote_tweets import RemoteFile, RemoteMention
from grpc_services.clients.tweets import FollowedTag
from grpc_services.domain import constants
from grpc_services.domain.full_texts import MAX_WARNING_LENGTH
from tests.support.samples import rpc_arguments as samples
from tweets.models import Tweet

SERVICES = ("accounts", "tweets", "media", "moderation")
LONG_URL = "https://a.example/".ljust(remote_tweets.MAX_URL_LENGTH + 1, "a")
UPLOAD_KEY = f"{uploads.FOLDER}/{'a' * 32}"

pytestmark = pytest.mark.usefixtures("transport")

type Case = tuple[Callable[[], object], str]  # a call, and a word of its refusal


def assert_refused(cases: list[Case], error: type[ServiceError] = Malformed) -> None:
    """Takes a list, because starting a server for each case would take most of the time."""
    for call, word in cases:
        with pytest.raises(error, match=word):
            call()


def test_a_post_from_another_server_is_checked() -> None:
    def save(**changes: Any) -> Callable[[], object]:
        return partial(remote_tweets.save_tweet, samples.make_post(1)._replace(**changes))

    assert_refused(
        [
            (save(visibility="all"), "visibility|all"),
            (save(consent="maybe"), "consent|maybe"),
            (save(quote_policy="friends"), "quote_policy"),
            (save(text="a" * (remote_tweets.MAX_TEXT_LENGTH + 1)), "text"),
            (save(content_warning="a" * (MAX_WARNING_LENGTH + 1)), "content_warning"),
            (save(language="deut"), "language"),
            (save(mentions=(RemoteMention(1),) * (constants.MAX_RECIPIENTS + 1)), "mentions"),
            (save(files=(RemoteFile(samples.URL),) * (remote_tweets.MAX_FILES + 1)), "files"),
            (save(poll="{}"), "poll"),
            (save(uri=LONG_URL), "uri"),
            (save(url=LONG_URL), "url"),
            (save(uri="http://a.example/1"), "https"),
            (save(url="javascript:alert(1)"), "https"),
            (save(parent_url="http://a.example/1"), "https"),
            (save(files=(RemoteFile("file:///a"),)), "https"),
            (save(text="a\0"), "NUL"),
            (save(content_warning="a\0"), "NUL"),
            (save(language="a\0"), "NUL"),
            (save(uri=f"{samples.URL}\0"), "NUL"),
            (save(parent_id=MAX_ID + 1), "ids"),
            (save(mentions=(RemoteMention(MAX_ID + 1),)), "ids"),
        ]
    )


def test_a_batch_gives_a_post_that_fails_a_check_the_id_0() -> None:
    remote_people.save_user(samples.PROFILE, user_id=5, handle="ann@a.example")
    post = samples.make_post(5)

    ids = remote_tweets.save_tweets([post._replace(uri=f"{post.uri}\0"), post])

    assert ids == [0, Tweet.objects.get().id]


def test_a_profile_from_another_server_is_checked() -> None:
    def save(handle: str = "ann@a.example", **changes: Any) -> Callable[[], object]:
        profile = samples.PROFILE._replace(**changes)
        return partial(remote_people.save_user, profile, user_id=1, handle=handle)

    fields = (ProfileField("a", "b"),) * (constants.MAX_PROFILE_FIELDS + 1)
    assert_refused(
        [
            (save(handle="ann"), "handle"),
            (save(url="javascript:alert(1)"), "url"),
            (save(display_name="a" * (constants.MAX_DISPLAY_NAME_LENGTH + 1)), "display_name"),
            (save(bio="a" * (constants.MAX_REMOTE_BIO_LENGTH + 1)), "bio"),
            (save(fields=fields), "fields"),
            (save(bio="a\0"), "NUL"),
            (save(url=f"{samples.URL}\0"), "NUL"),
        ]
    )
    assert_refused([(save(display_name="two\nlines"), "display_name")], Invalid)


def test_the_other_calls_of_federation_are_checked() -> None:
    names = ["a"] * (constants.MAX_POLL_OPTIONS + 1)
    pins = range(1, remote_tweets.MAX_PINS + 2)
    avatar = bytes(remote_people.MAX_AVATAR_BYTES + 1)
    report = {"key": "1", "user_id": 1, "tweet_ids": [], "comment": ""}
    busy = UploadResult("busy")

    assert_refused(
        [
            (lambda: remote_people.set_relation("mute", user_id=1, target_id=2), "kind|mute"),
            (lambda: remote_people.set_reaction("pin", user_id=1, tweet_id=2), "kind|pin"),
            (lambda: remote_people.set_avatar(avatar, user_id=1), "image"),
            (lambda: remote_tweets.add_vote(1, user_id=1, names=names), "names"),
            (lambda: remote_tweets.set_pins(pins, user_id=1), "tweet_ids"),
            (lambda: remote_tweets.delete_tweet("a\0", user_id=1), "NUL"),
            (lambda: remote_tweets.find_post("a\0"), "NUL"),
            (lambda: remote_images.attach(samples.WANTED_IMAGE, busy, tweet_id=1), "state"),
            (lambda: moderation.receive_report(host="a\0", **report), "NUL"),
            (lambda: sharing.list_collection("likes", 1), "kind|likes"),
        ]
    )
    off_centre = samples.WANTED_IMAGE._replace(url=remote_images.with_focus(samples.URL, 1.5, 0))
    assert_refused([(lambda: remote_images.upload(off_centre, user_id=1), "focus")], Invalid)


def test_the_contents_of_an_archive_are_checked() -> None:
    def add_tweet(**changes: Any) -> Callable[[], object]:
        return partial(imports.add_tweets, [replace(samples.IMPORTED_TWEET, **changes)], user_id=1)

    def add_upload(**changes: Any) -> Callable[[], object]:
        file = samples.FILE._replace(**{"upload_key": UPLOAD_KEY} | changes)
        return partial(imports.add_upload, file, user_id=1)

    relation = samples.RELATION._replace(kind="friends")
    preference = samples.PREFERENCE._replace(kind="password")
    assert_refused(
        [
            (add_tweet(key=""), "key"),
            *((add_tweet(**{name: "A b"}), "key") for name in ("key", "alias")),
            *((add_tweet(**{name: "A b"}), "key") for name in ("parent_key", "quote_key")),
            (add_tweet(visibility="all"), "visibility"),
            (add_tweet(reply_policy="friends"), "reply_policy"),
            (add_tweet(quote_policy="friends"), "quote_policy"),
            (add_upload(alt="a" * (MAX_ALT_LENGTH + 1)), "alt"),
            (lambda: imports.find_known(["a\0"], user_id=1), "key"),
            (lambda: imports.add_relations([relation], user_id=1), "kind"),
            (lambda: imports.add_preferences([preference], user_id=1), "kind"),
        ]
    )
    assert_refused(
        [
            (add_upload(upload_key="../exports/1"), "upload_key"),
            (add_upload(focus_x=1.5), "focus"),
            (add_upload(focus_y=float("-inf")), "focus"),
        ],
        Invalid,
    )


@pytest.mark.parametrize("year", [1, 9999])
def test_an_imported_tweet_with_an_extreme_date_is_refused(alice: User, year: int) -> None:
    tweet = replace(samples.IMPORTED_TWEET, created_at=datetime(year, 1, 1, tzinfo=UTC))

    refusals = imports.add_tweets([tweet], user_id=alice.id).refusals

    assert refusals == {tweet.key: "the date is before 2006 or in the future"}


def test_an_imported_time_is_cut_to_milliseconds(alice: User) -> None:
    time = datetime(2024, 1, 1, 0, 0, 0, 123_456, tzinfo=UTC)

    imports.add_tweets([replace(samples.IMPORTED_TWEET, created_at=time)], user_id=alice.id)

    assert Tweet.objects.get().created_at == time.replace(microsecond=123_000)


def test_options_and_hashtags_are_checked() -> None:
    tags = [f"tag{number}" for number in range(tweets.MAX_TAGS + 1)]

    def list_entries(*tags: str) -> object:
        return tweets.get_author_tweets([], tags=[FollowedTag(tag=tag, after_id=0) for tag in tags])

    assert_refused(
        [
            (
                lambda: enforcement.restrict(action_id=1, user_id=1, kind="ban", is_lifted=False),
                "kind",
            ),
            (lambda: media.claim([1], owner_id=1, purpose="logo"), "purpose|logo"),
            (lambda: media.keep_for_history([1], tweet_id=1, visibility="all"), "visibility"),
            (lambda: own_data.count("tweets", "secrets", user_id=1), "section"),
            (lambda: own_data.get_page("tweets", "secrets", user_id=1), "section"),
            (lambda: sessions.find_ended([sessions.Session(1, 0, "a\0")]), "NUL"),
            (lambda: sessions.list_revocations_after("a\0"), "NUL"),
            (lambda: tweets.find_undone([(1, 1)], kind="pin"), "kind|pin"),
            (lambda: tag_follows.get_tag_follower_ids(tags), "tags"),
            (lambda: list_entries(*tags), "tags"),
            (lambda: list_entries("a\0"), "NUL"),
        ]
    )
    ban = partial(enforcement.ban_links, ["a link"], action_id=1, is_lifted=False)
    assert_refused([(ban, "keys")], Invalid)
