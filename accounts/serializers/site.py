"""The requests and responses about the site itself."""

from typing import Any

from rest_framework import serializers

from common.http.serializers import (
    TextField,
)
from common.site.profile import DEFAULT_IMAGES


class SiteQuery(serializers.Serializer[Any]):
    invitation = TextField(max_length=100, required=False, allow_blank=True)


class SiteImageQuery(serializers.Serializer[Any]):
    kind = serializers.ChoiceField(list(DEFAULT_IMAGES))


class WaitingAnswer(serializers.Serializer[Any]):
    reports = serializers.IntegerField(help_text="the accounts with an open report")
    appeals = serializers.IntegerField()
    applications = serializers.IntegerField()


class SiteAnswer(serializers.Serializer[Any]):
    registration = serializers.ChoiceField(["open", "approval", "closed"])
    members_only = serializers.BooleanField(help_text="whether reading needs an access token")
    password_login = serializers.BooleanField(
        help_text="whether members register and log in with passwords"
    )
    sso_name = serializers.CharField(allow_null=True, help_text="the provider of single sign-on")
    tweet_length = serializers.IntegerField(help_text="the maximum length of a new tweet")
    sends_email = serializers.BooleanField()
    name = serializers.CharField()
    headline = serializers.CharField()
    description = serializers.CharField(help_text="plain text")
    accent = serializers.CharField(help_text="the chosen colour, as `#rrggbb`")
    images = serializers.DictField(
        child=serializers.CharField(),
        help_text="the logo's URLs: `icon`, `apple`, `192`, `512`, `maskable` and `card`",
    )
    pages = serializers.DictField(
        child=serializers.CharField(),
        help_text="the source of `rules`, `privacy`, `contact`, `front` and `about`, if written",
    )
    pages_html = serializers.DictField(child=serializers.CharField(), help_text="`pages` as HTML")
    rules = serializers.ListField(child=serializers.CharField(), help_text="each in plain text")
    is_demo = serializers.BooleanField(help_text="whether the front page offers alice's log-in")
    is_invited = serializers.BooleanField(
        required=False, help_text="only with `invitation`: whether that admits somebody now"
    )


class Announcement(serializers.Serializer[Any]):
    id = serializers.CharField()
    text = serializers.CharField(help_text="in Markdown")
    html = serializers.CharField()
    starts_at = serializers.DateTimeField()
    ends_at = serializers.DateTimeField(allow_null=True)
    updated_at = serializers.DateTimeField()
    read = serializers.BooleanField()


class AnnouncementsAnswer(serializers.Serializer[Any]):
    announcements = Announcement(many=True)


class HelloAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
