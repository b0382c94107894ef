"""The requests and responses about groups."""

import re
from typing import Any

from django.utils.translation import gettext as _
from rest_framework import serializers

from accounts.models.member_groups import MAX_CLAIM_LENGTH
from common.http.query_flags import QueryFlagField
from common.http.serializers import (
    FlagField,
    IdField,
    LineField,
    ListField,
    StrictSerializer,
    TextField,
)
from common.limits.counts import MAX_GROUP_ADDITIONS
from grpc_services.domain.constants import (
    MAX_GROUP_DESCRIPTION_LENGTH,
    MAX_GROUP_NAME_LENGTH,
    MAX_GROUP_SLUG_LENGTH,
)
from hydration.fields import COUNT, FLAG, ID, TEXT_OR_EMPTY, Field, ShapeSerializer, list_of
from hydration.shapes.tweets import GROUP_SUMMARY
from hydration.shapes.users import AUTHOR, AuthorSerializer, UserSerializer

_ALONE_HELP = "only in a response with one group"
_CLAIM_HELP = "`name=value`: single sign-on adds the people who have this claim"
_MAX_TYPED_NAME_LENGTH = 254  # so that the error can name a pasted e-mail address

GROUP = (
    *GROUP_SUMMARY,
    Field("description", TEXT_OR_EMPTY, "Training is on Tuesdays."),
    Field("is_archived", FLAG, False, "it stays readable, but takes no posts, edits or members"),
    Field("num_members", COUNT, 14),
    Field("notifies", FLAG, True, "you are a member, and each new thread notifies you"),
    Field("read_up_to", ID, "956789012345678902", "null unless you are a member", is_nullable=True),
    Field("has_unread", FLAG, help_text="only in the list of groups", is_optional=True),
    Field("leaders", list_of(AUTHOR, AuthorSerializer), help_text=_ALONE_HELP, is_optional=True),
    Field("may_manage", FLAG, help_text=_ALONE_HELP, is_optional=True),
    Field("claim", TEXT_OR_EMPTY, help_text=f"{_ALONE_HELP}, for administrators", is_optional=True),
)


class GroupBody(StrictSerializer):
    name = LineField(max_length=MAX_GROUP_NAME_LENGTH)
    slug = LineField(
        max_length=MAX_GROUP_SLUG_LENGTH,
        required=False,
        help_text="letters from a to z, digits and hyphens; it comes from the name by default",
    )
    description = TextField(
        max_length=MAX_GROUP_DESCRIPTION_LENGTH, required=False, allow_blank=True
    )
    is_closed = FlagField(required=False, help_text="true by default; a closed group never opens")

    def validate_slug(self, slug: str) -> str:
        if not re.fullmatch("[A-Za-z0-9]+(-[A-Za-z0-9]+)*", slug):
            problem = _("may have only letters from a to z and digits, with hyphens between them")
            raise serializers.ValidationError(problem)
        return slug.lower()


class GroupChangesBody(GroupBody):
    name = LineField(max_length=MAX_GROUP_NAME_LENGTH, required=False)
    slug = None  # type: ignore[assignment]  # DRF's way to remove a field
    is_closed = FlagField(required=False, help_text="a closed group never opens")
    is_archived = FlagField(required=False)
    claim = LineField(
        max_length=MAX_CLAIM_LENGTH, required=False, allow_blank=True, help_text=_CLAIM_HELP
    )

    def validate_claim(self, claim: str) -> str:
        name, _sign, value = map(str.strip, claim.partition("="))
        if claim and not (name and value):
            raise serializers.ValidationError(_("must be a name and a value, as in groups=juniors"))
        return claim and f"{name}={value}"


class SlugQuery(serializers.Serializer[Any]):
    slug = TextField()


class GroupMembersBody(StrictSerializer):
    usernames = ListField(
        child=TextField(max_length=_MAX_TYPED_NAME_LENGTH),
        allow_empty=False,
        min_length=1,
        max_length=MAX_GROUP_ADDITIONS,
    )


class LeaderBody(StrictSerializer):
    is_leader = FlagField(required=False)


class MembershipBody(StrictSerializer):
    notifies = FlagField(required=False, help_text="the bell")
    read_up_to = IdField(required=False, help_text="`newest_id` of the group's feed")


class BroadcastBody(StrictSerializer):
    tweet_id = IdField()
    is_reminder = FlagField(required=False)


class TweetIdQuery(serializers.Serializer[Any]):
    tweet_id = IdField()


class BroadcastQuery(TweetIdQuery):
    is_reminder = QueryFlagField(required=False)


class GroupSerializer(ShapeSerializer):
    shape = GROUP


class GroupAnswer(serializers.Serializer[Any]):
    group = GroupSerializer()


class GroupsAnswer(serializers.Serializer[Any]):
    groups = GroupSerializer(many=True)


class GroupMemberSerializer(UserSerializer):
    is_leader = serializers.BooleanField()
    is_from_claim = serializers.BooleanField(help_text="single sign-on added this member")


class GroupMembersAnswer(serializers.Serializer[Any]):
    users = GroupMemberSerializer(many=True)
    next = serializers.CharField(allow_null=True, help_text="the next page's cursor")


class AddedMembersAnswer(serializers.Serializer[Any]):
    num_added = serializers.IntegerField(help_text="without those who were members already")
