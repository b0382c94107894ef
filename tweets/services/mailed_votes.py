"""Lets a member answer a poll with the link in a mail. Somebody else may hold that link."""

from collections.abc import Collection
from typing import NamedTuple

from common.errors import NotFound
from common.site.members_only import require_members_only
from common.tokens.vote_links import VoteLink, refused_link_error
from grpc_services.clients import mails
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.named_polls import digest_question, is_confirmation, takes_votes_by_mail
from tweets import selectors
from tweets.services.polls import vote


class MailedPoll(NamedTuple):
    tweet: Tweet
    member_name: str
    is_edited: bool  # since the mail was sent


def open_poll(link: VoteLink) -> MailedPoll:
    """Raises the same `Invalid` for every reason why the link does not work."""
    try:
        require_members_only()
        tweet = selectors.get_visible_tweet(link.tweet_id, viewer_id=link.user_id)
    except NotFound:
        raise refused_link_error() from None
    is_edited = link.question != digest_question(tweet)
    # Otherwise the member would confirm a text that their mail does not have.
    is_current = not (is_edited and is_confirmation(tweet.poll))
    if is_current and takes_votes_by_mail(tweet) and (name := mails.find_link_owner(link)):
        return MailedPoll(tweet, name, is_edited)
    raise refused_link_error()


def cast_vote(link: VoteLink, choices: Collection[int], *, round: int) -> MailedPoll:
    mailed = open_poll(link)
    tweet = vote(
        tweet_id=link.tweet_id,
        user_id=link.user_id,
        choices=choices,
        round=round,
        mailed_question=link.question,
    )
    return mailed._replace(tweet=tweet)
