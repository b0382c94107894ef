"""The requests and responses for writing, marking and reading single tweets."""

from typing import Any, get_args

from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy
from drf_spectacular.utils import extend_schema_field
from rest_framework import serializers

from common.http.pagination import NumberField, PageQuery
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    CountField,
    FlagField,
    IdField,
    LanguageField,
    LineField,
    ListField,
    OptionField,
    StrictSerializer,
    TextField,
)
from common.limits.media import MAX_PER_TWEET
from grpc_services.clients import polls
from grpc_services.clients.tweets import StoredVisibility, Visibility
from grpc_services.domain.constants import (
    MAX_POLL_OPTIONS,
    MAX_RECIPIENTS,
    MIN_POLL_OPTIONS,
    POLICY_CHOICES,
    QuotePolicy,
    ReplyPolicy,
)
from hydration.fields import TEXT_OR_EMPTY, TEXTS, TIME, Field, ShapeSerializer
from hydration.shapes.tweets import (
    ATTACHMENTS,
    ATTRIBUTE_FIELDS,
    ENTITIES_KIND,
    TWEET_EXAMPLE,
    TweetSerializer,
)
from hydration.shapes.users import UserSerializer

_CONTENT_HELP = (
    f"up to {settings.TWEET_LENGTH} characters by twitter-text's weights: a link counts 23, an "
    "emoji 2. Only a quote or a tweet with media may have none. A message with stored recipients "
    "may have 2,000 code points."
)


VERSION = (
    Field("content", TEXT_OR_EMPTY, TWEET_EXAMPLE["content"]),
    *(Field(fact.name, fact.kind, fact.example) for fact in ATTRIBUTE_FIELDS.values()),
    Field("entities", ENTITIES_KIND, TWEET_EXAMPLE["entities"]),
    Field("poll_options", TEXTS, []),
    Field("descriptions", TEXTS, [], "the alt texts of its media, if the version has kept them"),
    Field("media", ATTACHMENTS, [], "without those that moderators have removed"),
    Field("written_at", TIME, TWEET_EXAMPLE["created_at"]),
)


class PollBody(StrictSerializer):
    default_error_messages = {"null": "must not be null"}  # noqa: RUF012

    options = ListField(
        child=LineField(max_length=polls.MAX_OPTION_LENGTH),
        min_length=1,
        max_length=MAX_POLL_OPTIONS,
        help_text="at least two; with `shows_voters`, a single option asks for a confirmation",
    )
    expires_in = CountField(
        required=False,
        min_value=1,
        max_value=polls.MAX_SECONDS,
        help_text="seconds from now; a new poll lasts a day by default",
    )
    multiple = FlagField(required=False, help_text="a voter may choose several options")
    hide_totals = FlagField(required=False, help_text="nobody sees results before the end")
    shows_voters = FlagField(
        required=False,
        help_text="readers see who chose what, and votes can change; no edit changes this",
    )

    def validate_options(self, options: list[str]) -> list[str]:
        if len(set(options)) < len(options):
            raise serializers.ValidationError(_("must differ from each other"))
        return options

    def validate(self, attrs: dict[str, Any]) -> dict[str, Any]:
        if len(attrs["options"]) < MIN_POLL_OPTIONS and not attrs.get("shows_voters"):
            problem = _("must be two or more, unless the poll has `shows_voters`")
            raise serializers.ValidationError({"options": [problem]})
        if attrs.get("shows_voters") and attrs.get("hide_totals"):
            raise serializers.ValidationError({"hide_totals": _("cannot go with `shows_voters`")})
        return attrs


class VoteBody(StrictSerializer):
    choices = ListField(
        child=CountField(min_value=0, max_value=MAX_POLL_OPTIONS - 1),
        allow_empty=False,
        min_length=1,
        max_length=MAX_POLL_OPTIONS,
        help_text="positions in the poll's options, from 0",
    )
    round = CountField(
        required=False,
        min_value=0,
        help_text="the poll's `round` as you read it; the vote is refused if it has changed",
    )
    shows_voters = FlagField(
        required=False,
        help_text="with false, the vote is refused if the poll shows who voted",
    )


def recipients_field(*, may_be_empty: bool = False) -> ListField:
    help_text = "makes it a direct message for exactly these other users, whomever its text names"
    return ListField(
        child=IdField(),
        required=False,
        min_length=0 if may_be_empty else 1,
        max_length=MAX_RECIPIENTS,
        error_messages={"min_length": gettext_lazy("must not be empty")},
        help_text=f"{help_text}; empty for none" if may_be_empty else help_text,
    )


def group_field(*, may_be_empty: bool = False) -> IdField:
    help_text = (
        "posts it to this group of yours, and cannot go with `visibility` or `recipient_ids`; "
        "a reply is always in its parent's group"
    )
    return IdField(
        required=False,
        allow_blank=may_be_empty,
        help_text=f"{help_text}; empty for none" if may_be_empty else help_text,
    )


class EditBody(StrictSerializer):
    content = TextField(required=False, allow_blank=True, help_text=_CONTENT_HELP)
    content_warning = LineField(
        max_length=100,
        required=False,
        allow_blank=True,
        help_text="shown in place of the content until the reader asks for it",
    )
    sensitive = FlagField(required=False)
    language = LanguageField(required=False, allow_blank=True, help_text="an ISO 639 code")
    poll = PollBody(required=False)
    media_ids = ListField(
        child=IdField(),
        required=False,
        max_length=MAX_PER_TWEET,
        help_text="all its media, in order: those that it has or had, and your unused uploads",
    )
    without_preview = FlagField(
        required=False, help_text="the tweet never gets a link preview, also after later edits"
    )
    keep_recipients = FlagField(
        required=False,
        help_text="stores a message's present recipients, so that its text never changes them",
    )
    check_names = FlagField(
        required=False,
        help_text="refuses a change of the @names in a message whose recipients are stored",
    )
    reset_votes = FlagField(
        required=False, help_text="resets the votes of an open poll if `content` changes"
    )


class PolicyBody(StrictSerializer):
    needs_one_of = tuple(POLICY_CHOICES)

    reply_policy = OptionField(
        get_args(ReplyPolicy),
        required=False,
        help_text="who may reply in the thread, besides those whom its first tweet mentions",
    )
    quote_policy = OptionField(get_args(QuotePolicy), required=False, help_text="who may quote it")


class DetachBody(StrictSerializer):
    quote_id = IdField()


class PostBody(EditBody, PolicyBody):
    needs_one_of = ("content", "media_ids", "quote_of")

    content = TextField(default="", allow_blank=True, help_text=_CONTENT_HELP)
    visibility = OptionField(
        get_args(Visibility),
        required=False,
        help_text=(
            "public: everyone; unlisted: everyone, but not in searches, hashtags and trends; "
            "followers: your followers and the mentioned; mentioned: only these. The default is "
            "followers for a locked account, else public, and never wider than a reply's parent."
        ),
    )
    recipient_ids = recipients_field()
    group_id = group_field()
    keep_recipients = None  # type: ignore[assignment]  # DRF's way to remove a field
    check_names = None  # type: ignore[assignment]
    reset_votes = None  # type: ignore[assignment]
    quote_of = TextField(required=False, help_text="the id of the tweet to quote")
    media_ids = ListField(
        child=IdField(),
        required=False,
        max_length=MAX_PER_TWEET,
        help_text="your unused uploads from `POST /media`: documents, and images or one other file",
    )


class MentionsBody(StrictSerializer):
    content = TextField(allow_blank=True)
    visibility = OptionField(get_args(StoredVisibility))


class DeleteQuery(serializers.Serializer[Any]):
    delete_media = QueryFlagField(
        required=False,
        help_text="deletes its uploads, which you could otherwise post again for a day",
    )


class RepostBody(StrictSerializer):
    private = FlagField(required=False, help_text="only your followers and the author see it")


class BookmarkBody(StrictSerializer):
    folder = LineField(max_length=50, required=False, allow_blank=True)


class ThreadQuery(PageQuery):
    sort = OptionField(["oldest", "newest", "top"], default="oldest")
    depth = NumberField(required=False, min_value=1, max_value=3, help_text="levels of replies")


class TweetAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
    tweet = TweetSerializer()


class RepostAnswer(TweetAnswer):
    private = serializers.BooleanField(required=False, help_text="only for a private repost")
    repost_id = serializers.CharField(allow_null=True, help_text="null if it was undone meanwhile")


class TakenBackAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
    tweet = TweetSerializer(
        allow_null=True, help_text="null if you may not see it, or it does not exist"
    )


class MessageAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()


@extend_schema_field(
    {
        "type": "array",
        "items": {"oneOf": [{"$ref": "#/components/schemas/Tweet"}, {"type": "null"}]},
    }
)
class AncestorsField(serializers.ListField):
    """A list whose items may be null, which drf-spectacular cannot describe by itself."""


@extend_schema_field({"type": "array", "items": {"$ref": "#/components/schemas/Reply"}})
class RepliesField(serializers.ListField):
    """A list of replies. It refers to their schema, because a serializer cannot contain itself."""


class ReplySerializer(TweetSerializer):
    replies = RepliesField(required=False, help_text="with `depth`: its first replies")
    more = serializers.IntegerField(
        required=False, help_text="with `depth`: its further replies; you may not see all"
    )


class ThreadAnswer(serializers.Serializer[Any]):
    tweet = TweetSerializer()
    ancestors = AncestorsField(
        help_text=(
            "the 40 nearest tweets above it, the first of the thread first; null if unavailable"
        )
    )
    ancestors_more = serializers.BooleanField(help_text="there are more above the first one")
    may_reply = serializers.BooleanField(allow_null=True, help_text="null while accounts is down")
    may_quote = serializers.BooleanField(allow_null=True, help_text="null while accounts is down")
    reply_refusal = serializers.CharField(allow_null=True, help_text="why you may not reply")
    quote_refusal = serializers.CharField(allow_null=True, help_text="why you may not quote")
    replies = ReplySerializer(many=True)
    more = serializers.IntegerField(
        required=False, help_text="with `depth`: the replies on later pages, counted up to 1,000"
    )
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next replies")


class PeopleAnswer(serializers.Serializer[Any]):
    users = UserSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class VoterSerializer(UserSerializer):
    choices = serializers.ListField(
        child=serializers.IntegerField(), help_text="positions in the poll's options, from 0"
    )
    voted_at = serializers.DateTimeField(allow_null=True, help_text="null for an old vote")
    is_by_mail = serializers.BooleanField(help_text="it came through the link in an e-mail")
    is_outdated = serializers.BooleanField(help_text="an edit has changed the question since")
    is_outsider = serializers.BooleanField(help_text="the voter is not in the tweet's group")


class VotersAnswer(serializers.Serializer[Any]):
    users = VoterSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class VersionSerializer(ShapeSerializer):
    shape = VERSION


class VersionsAnswer(serializers.Serializer[Any]):
    versions = VersionSerializer(many=True, help_text="the newest first")
    next = serializers.CharField(allow_null=True, help_text="the cursor of the next page")


class TweetIdQuery(serializers.Serializer[Any]):
    tweet_id = TextField()
