"""Usual arguments for every call between services, chosen by the names of its parameters."""

from dataclasses import dataclass
from typing import Any

from django.conf import settings
from django.utils import timezone

from common.drift import Drift
from common.ids import MAX_ID
from common.tokens.vote_links import VoteLink
from grpc_services.clients.accounts import ProfileField
from grpc_services.clients.groups import Reader
from grpc_services.clients.imports import (
    ArchivedFile,
    ImportedBookmark,
    ImportedPreference,
    ImportedRelation,
    ImportedTweet,
)
from grpc_services.clients.remote_images import UploadResult, WantedImage
from grpc_services.clients.remote_people import RemoteProfile
from grpc_services.clients.remote_tweets import RemoteFile, RemoteMention, RemotePost
from grpc_services.clients.sessions import Session
from grpc_services.clients.tweet_counts import TweetIncrement
from grpc_services.clients.tweets import FollowedTag, MarkKey, ThreadMute
from grpc_services.rpcs import Rpc, rpcs_of
from tests.support.factories import PASSWORD

URL = "https://a.example/1"
PROFILE = RemoteProfile(URL, "Ann", "Writes.", (ProfileField("a", "b"),), locked=False, bot=False)
IMPORTED_TWEET = ImportedTweet(
    key="1", created_at=timezone.now(), content="An old tweet.", visibility="public"
)
RELATION = ImportedRelation("mutes", "nobody", hides_notifications=False, list_name="", duration=0)
PREFERENCE = ImportedPreference(
    "muted_words", "snow", whole_word=False, contexts=("home",), action="hide", duration=0
)
FILE = ArchivedFile("", "import:1", "An image.", is_gif=False, focus_x=0.0, focus_y=0.0)
WANTED_IMAGE = WantedImage(1, URL, may_be_animated=False)

_SECTIONS = {"accounts": "following", "notifications": "push_devices"}


def list_internal_rpcs() -> dict[str, Rpc[..., Any]]:
    """Returns the calls that have no public method, by name."""
    return {
        rpc.name: rpc
        for service in settings.GRPC_CHANNELS
        for rpc in rpcs_of(service)
        if not rpc.is_protobuf
    }


def make_post(user_id: int) -> RemotePost:
    return RemotePost(
        *(user_id, URL, URL, "A post.", "public", 1),
        mentions=(RemoteMention(1, "ann"),),
        files=(RemoteFile(URL, "An image."),),
        is_wanted=True,
    )


@dataclass(frozen=True, kw_only=True)
class Subjects:
    """The rows that a call is about."""

    user_id: int
    username: str
    tweet_id: int
    media_id: int = 1
    list_id: int = 1
    group_id: int = 1

    def make_arguments(self, rpc: Rpc[..., Any]) -> dict[str, Any]:
        values = self._usual_values(rpc.service) | self._special_values(rpc.name.split("/")[1])
        return {name: values[name] for name in rpc.arguments_type.__struct_fields__}

    def _usual_values(self, service: str) -> dict[str, Any]:
        user_id, tweet_id = self.user_id, self.tweet_id
        false_flags = (
            *("by_moderator", "frees_uri", "has_mentions", "has_messages", "is_granted"),
            *("is_lifted", "is_undone", "were_reset", "with_bell", "with_expired", "with_limited"),
        )
        return {
            **dict.fromkeys(("user_id", "viewer_id", "owner_id"), user_id),
            **dict.fromkeys(("user_ids", "author_ids"), (user_id,)),
            **dict.fromkeys(("tweet_ids", "entry_ids", "draft_ids"), (tweet_id,)),
            **dict.fromkeys(("tweet_id", "quote_id"), tweet_id),
            **dict.fromkeys(("ids", "media_ids"), (self.media_id,)),
            **dict.fromkeys(("action_id", "notification_id", "target_id"), 1),
            **dict.fromkeys(("cursor", "except_id", "family", "media_id"), None),
            **dict.fromkeys(("image", "logo"), b"no image"),
            **dict.fromkeys(("facts", "tags"), ()),
            **dict.fromkeys(false_flags, False),
            "after_id": 0,
            "batch": [IMPORTED_TWEET],
            "before_id": MAX_ID,
            "bookmarks": [ImportedBookmark(str(tweet_id), "Recipes")],
            "comment": "Spam.",
            "drift": [Drift("user", user_id, "num_tweets", stored=99, counted=0)],
            "file": FILE,
            "group_id": self.group_id,
            "group_ids": [self.group_id],
            "handle": "ann@a.example",
            "host": "a.example",
            "hosts": ["a.example"],
            "increments": [TweetIncrement(user_id=user_id, delta=1, idempotency_key=str(user_id))],
            "ip_address": "192.0.2.7",
            "is_hidden": False,
            "key": "one",
            "keys": ["1"],
            "kind": "like",
            "likes": [(tweet_id, user_id)],
            "limit": 100,
            "with_public": True,
            "link": VoteLink(user_id, tweet_id, 0, "", ""),
            "list_id": self.list_id,
            "member": "",
            "names": ["a"],
            "pairs": [(user_id, user_id)],
            "password": PASSWORD,
            "positions": {self.group_id: 0},
            "post": make_post(user_id),
            "posts": [make_post(user_id)],
            "preferences": [PREFERENCE],
            "profile": PROFILE,
            "purpose": "tweet",
            "queries": [],
            "reactions": [(tweet_id, user_id)],
            "readers": [Reader(user_id, self.group_id)],
            "relations": [RELATION],
            "result": UploadResult("stored", self.media_id),
            "section": _SECTIONS.get(service, service),
            "sessions": [Session(user_id, 0, "family")],
            "uri": URL,
            "uris": [URL],
            "username": self.username,
            "usernames": [self.username],
            "visibility": "public",
            "wanted_image": WANTED_IMAGE,
        }

    def _special_values(self, method: str) -> dict[str, Any]:
        values_by_method: dict[str, dict[str, Any]] = {
            "emojis.upload": {"key": "a" * 32},
            "enforcement.ban_links": {"keys": ["a" * 64]},
            "enforcement.restrict": {"kind": "limit"},
            "federation.look_up_for_import": {"queries": ["ann@a.example"]},
            "remote_people.set_relation": {"kind": "block"},
            "sharing.list_collection": {"kind": "public"},
            "tag_follows.find_among": {"tags": ["snow"]},
            "tag_follows.find_followed_tags": {"tags": ["snow"]},
            "tag_follows.get_tag_follower_ids": {"tags": ["snow"]},
            "tweets.find_root_ids": {"tweet_ids": [self.tweet_id]},
            "tweets.find_marks": {"pairs": [MarkKey(self.tweet_id, self.user_id)]},
            "tweets.find_thread_mutes": {"pairs": [ThreadMute(self.tweet_id, self.user_id)]},
            "tweets.list_entries": {"tags": [FollowedTag(tag="snow", after_id=0)]},
        }
        return values_by_method.get(method, {})
