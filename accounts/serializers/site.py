"""The requests and responses about the site itself."""

from typing import Any

from rest_framework import serializers

from common.http.serializers import (
    TextField,
)


class SiteQuery(serializers.Serializer[Any]):
    invitation = TextField(max_length=100, required=False, allow_blank=True)


class WaitingAnswer(serializers.Serializer[Any]):
    reports = serializers.IntegerField(help_text="the accounts with an open report")
    appeals = serializers.IntegerField()
    applications = serializers.IntegerField()


class SiteAnswer(serializers.Serializer[Any]):
    registration = serializers.ChoiceField(["open", "approval", "closed"])
    members_only = serializers.BooleanField(help_text="whether reading needs an access token")
    sends_email = serializers.BooleanField()
    pages = serializers.DictField(
        child=serializers.CharField(),
        help_text="the plain texts `rules`, `privacy` and `contact`, as far as they are written",
    )
    is_demo = serializers.BooleanField(help_text="whether the front page offers alice's log-in")
    is_invited = serializers.BooleanField(
        required=False, help_text="only with `invitation`: whether that admits somebody now"
    )


class HelloAnswer(serializers.Serializer[Any]):
    message = serializers.CharField()
