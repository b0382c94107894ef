"""Decides what a mail says about a poll, who may answer from it, and what an answer refers to."""

from hashlib import sha256

import orjson

from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import Tweet


def is_behind_warning(tweet: Tweet) -> bool:
    """The mark `sensitive` hides the attachments, or else the text."""
    return bool(tweet.content_warning or (tweet.sensitive and not tweet.media))


def is_open_and_named(poll: Poll | None) -> bool:
    return bool(poll and poll.shows_voters and poll.is_open)


def is_confirmation(poll: Poll | None) -> bool:
    return bool(poll and len(poll.options) == 1)


def takes_votes_by_mail(tweet: Tweet) -> bool:
    """Nobody confirms attachments by mail, because reading them needs a log-in."""
    needs_log_in = is_behind_warning(tweet) or (is_confirmation(tweet.poll) and bool(tweet.media))
    return is_open_and_named(tweet.poll) and not needs_log_in


def digest_question(tweet: Tweet) -> str:
    """Returns a digest of all that a voter agrees to, which does not include the poll's end."""
    options = tweet.poll.options if tweet.poll else ()
    parts = [tweet.content, tweet.content_warning, options, [str(item.id) for item in tweet.media]]
    return sha256(orjson.dumps(parts)).hexdigest()[:16]
