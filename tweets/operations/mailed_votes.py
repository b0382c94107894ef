"""Internal operations for the page that a poll's mail links to."""

from common.errors import Invalid
from common.tokens.vote_links import read_vote_link
from hydration.shapes import Json
from operations.declaring import NoToken, operation
from tweets.serializers.mailed_votes import LinkBody, MailedVoteBody
from tweets.services import mailed_votes


def _find_member(body: Json) -> str | None:
    """The rate limit counts by member, because a whole company may have one IP address."""
    try:
        return f"answer link of {read_vote_link(str(body.get('link'))).user_id}"
    except Invalid:
        return None


@operation("GET", internal=True, body=LinkBody, counts_for=_find_member)
def read_mailed_poll(caller: NoToken, link: str) -> Json:
    return _serialize(mailed_votes.open_poll(read_vote_link(link)))


@operation("POST", internal=True, body=MailedVoteBody, counts_for=_find_member)
def vote_in_mailed_poll(caller: NoToken, link: str, choices: list[int], round: int) -> Json:
    return _serialize(mailed_votes.cast_vote(read_vote_link(link), choices, round=round))


def _serialize(mailed: mailed_votes.MailedPoll) -> Json:
    """Has neither the post's text nor anybody else's answer."""
    poll = mailed.tweet.poll
    assert poll  # `open_poll` has checked that
    return {
        "member_name": mailed.member_name,
        "options": list(poll.options),
        "multiple": poll.multiple,
        "round": poll.round,
        "choices": list(mailed.tweet.choices or ()),
        "is_edited": mailed.is_edited,
    }
