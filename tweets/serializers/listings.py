"""The queries and responses of lists of tweets."""

from typing import Any

from rest_framework import serializers

from common.http.lookups import CommaListField, IdsField
from common.http.pagination import BoundedQuery, PageQuery, previous_field
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    OptionField,
    TextField,
)
from hydration.shapes.tweets import TweetSerializer

MAX_QUERIED_TAGS = 10


class TagsField(CommaListField):
    def __init__(self, help_text: str) -> None:
        super().__init__(
            r"[^,\x00-\x1f]{1,100}",
            "hashtags",
            max_items=MAX_QUERIED_TAGS,
            required=False,
            help_text=help_text,
        )


class TimelineQuery(BoundedQuery):
    only = OptionField(["media"], required=False, help_text="the tweets with attachments")


class PublicQuery(TimelineQuery):
    threads = QueryFlagField(required=False, help_text="with authors' replies to their own tweets")


class HashtagQuery(TimelineQuery):
    any_of = TagsField("further hashtags, between commas: a tweet may have one of them instead")
    all_of = TagsField("a tweet must also have all of these hashtags")
    none_of = TagsField("a tweet must have none of these hashtags")
    origin = OptionField(
        ["local", "remote"], required=False, help_text="only from this site, or from other servers"
    )


class PublicOfUserQuery(PageQuery):
    without = OptionField(["replies"], required=False, help_text="`replies` to other users")


class ProfileQuery(BoundedQuery):
    without = CommaListField(
        "(replies|reposts|messages)",
        "of replies, reposts and messages",
        max_items=3,
        required=False,
        help_text="`replies` to other users, `reposts` or direct `messages`, between commas",
    )
    all_of = TagsField("only public tweets with all of these hashtags, between commas")
    only = OptionField(
        ["tweets", "replies", "media", "private"],
        required=False,
        help_text=(
            "tweets include reposts, but no replies; media are those with pictures; "
            "each leaves out messages; private are one's imported tweets that nobody else reads"
        ),
    )


class BookmarksQuery(BoundedQuery):
    folder = TextField(
        required=False,
        max_length=50,
        allow_blank=True,
        help_text="only this folder's bookmarks; empty for those in none",
    )


class TweetsAnswer(serializers.Serializer[Any]):
    tweets = TweetSerializer(many=True)
    previous = previous_field()
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class TweetLookupQuery(serializers.Serializer[Any]):
    ids = IdsField(help_text="up to 100, separated by commas")


class LinkedTweetsQuery(TweetLookupQuery):
    linked_by = IdsField(help_text="the author of each link, in the same order")


class TweetLookupAnswer(serializers.Serializer[Any]):
    tweets = TweetSerializer(many=True)


class OwnTweetsAnswer(TweetsAnswer):
    unavailable = serializers.ListField(
        child=serializers.CharField(),
        help_text=(
            "ids of further tweets and reposts on this page, which you may not see any more; with "
            "them you can take back your likes, reposts and bookmarks"
        ),
    )


class QuotesAnswer(TweetsAnswer):
    unavailable = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="only for the tweet's author: ids of public quotes that are hidden from you",
    )


class ProfileTweetsAnswer(TweetsAnswer):
    unavailable = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="only of your own profile: ids of your reposts of tweets that you may not see",
    )
    pinned = TweetSerializer(many=True, required=False, help_text="on the first page")


class BookmarksAnswer(OwnTweetsAnswer):
    folders = serializers.ListField(
        child=serializers.CharField(),
        required=False,
        help_text="on the first page: the names of your folders, up to 100",
    )
