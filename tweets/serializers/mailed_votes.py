"""The requests of the page that a poll's mail links to."""

from common.http.serializers import CountField, StrictSerializer, TextField
from tweets.serializers.tweets import VoteBody


class LinkBody(StrictSerializer):
    link = TextField(max_length=500)


class MailedVoteBody(LinkBody, VoteBody):
    round = CountField(min_value=0)
    shows_voters = None  # type: ignore[assignment]  # DRF's way to remove a field
