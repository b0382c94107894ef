"""Records votes, and ends expired polls.

Every write holds the tweet's lock, so the counts are exact and a vote cannot be recorded after the
poll has ended.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace

from django.utils import timezone
from django.utils.translation import gettext as _

from common.database.transactions import atomic, execute_with_values
from common.errors import Conflict, Invalid, no_such
from common.observability.metrics import POLL_END_LAG
from grpc_services.clients import polls
from grpc_services.clients.polls import Poll
from grpc_services.clients.tweets import Tweet as TweetRecord
from grpc_services.domain.named_polls import digest_question
from hydration.invalidate import Change, drop_after_commit
from messaging import periodic
from messaging.events import PollEnded, PollVoted
from messaging.outbox import publish
from tweets import permissions, selectors
from tweets.models import OpenPoll, Tweet, Vote
from tweets.models.polls import WITHDRAWN_ROUND
from tweets.rules import consent
from tweets.rules.polls import check_open, check_vote, count_vote, is_over
from tweets.selectors.polls import recount

# The number of polls that one transaction ends.
BATCH_SIZE = 200

_UPDATE_SQL = """
WITH change (id, poll) AS ({rows})
UPDATE tweets_tweet SET poll = change.poll FROM change WHERE tweets_tweet.id = change.id
"""


def vote(
    *,
    tweet_id: int,
    user_id: int,
    choices: Collection[int],
    round: int | None = None,
    expects_secrecy: bool = False,
    mailed_question: str = "",
) -> TweetRecord:
    """Votes and returns the tweet's new state. A repost's id refers to the original tweet.

    Repeating a vote succeeds. A different vote replaces the first if the poll shows its voters, and
    fails otherwise. `round` is the round whose options the voter has read. `expects_secrecy` means
    that the voter saw no warning about names.

    In a poll that shows its voters, repeating a vote after an edit renews it. `mailed_question`
    marks an answer from a mail, and is the digest of the post as that mail had it.
    """
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.poll is None:
        raise no_such("poll")
    if not tweet.poll.shows_voters:
        permissions.vote.check(user_id=user_id, author_id=tweet.user_id)
    consent.check_reaction(user_id, tweet)
    options = tuple(sorted(set(choices)))
    digits = "".join(map(str, options))
    current_question = digest_question(tweet)
    question = mailed_question or current_question

    with atomic("tweets"):
        poll = _lock_poll(tweet.id)
        if poll.round != (tweet.poll.round if round is None else round):
            raise Conflict(_("the author has changed the poll; read it and vote again"))
        if poll.shows_voters and expects_secrecy:
            raise Conflict(_("others see your vote in this poll; read it and vote again"))
        row = Vote.objects.filter(tweet_id=tweet.id, user_id=user_id).first()
        old_digits = row.choices if row and row.round == poll.round else ""
        if poll.shows_voters or not old_digits:
            check_vote(poll, options)
        elif old_digits != digits:
            raise Conflict(_("you have already voted in this poll"))
        row = row or Vote(tweet_id=tweet.id, user_id=user_id)
        is_renewal = poll.shows_voters and question == current_question and row.question != question
        if old_digits != digits or is_renewal:
            row.choices, row.round = digits, poll.round
            if poll.shows_voters:
                row.voted_at, row.is_by_mail = timezone.now(), bool(mailed_question)
                row.question = question
            row.save()
        if old_digits != digits:
            if old_digits:
                poll = count_vote(poll, tuple(map(int, old_digits)), -1)
            poll = count_vote(poll, options, +1)
            _save_votes({tweet.id: poll}, user_id)
    return replace(tweet, poll=poll, choices=options)


def add_remote_vote(*, tweet_id: int, user_id: int, names: Sequence[str]) -> None:
    """Adds the named options to a remote person's ballot, because their choices arrive singly.

    If the poll takes one choice, the first stays. Repeating a choice succeeds.
    """
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.poll is None:
        raise no_such("poll")
    permissions.vote_from_elsewhere.check(
        is_remote_poll=bool(tweet.url), shows_voters=tweet.poll.shows_voters
    )

    with atomic("tweets"):
        poll = _lock_poll(tweet.id)
        if not set(names) <= set(poll.options):
            # Only programs get this error.
            raise Invalid.of_field("names", "must be options of the poll")
        row = Vote.objects.filter(tweet_id=tweet.id, user_id=user_id).first()
        old_choices = set(map(int, row.choices)) if row and row.round == poll.round else set()
        choices = old_choices.union(map(poll.options.index, names if poll.multiple else names[:1]))
        if choices == old_choices:
            return
        check_vote(poll, choices)
        row = row or Vote(tweet_id=tweet.id, user_id=user_id)
        row.choices, row.round = "".join(map(str, sorted(choices))), poll.round
        row.save()
        if old_choices:
            poll = count_vote(poll, old_choices, -1)
        _save_votes({tweet.id: count_vote(poll, choices, +1)}, user_id)


def withdraw_vote(*, tweet_id: int, user_id: int) -> TweetRecord:
    """Removes the user's vote, if any, from an open poll that shows its voters."""
    tweet = selectors.get_visible_tweet(tweet_id, viewer_id=user_id)
    if tweet.poll is None:
        raise no_such("poll")

    with atomic("tweets"):
        poll = _lock_poll(tweet.id)
        if not poll.shows_voters:
            raise Conflict(_("a vote in a secret poll is final"))
        check_open(poll)
        rows = Vote.objects.filter(tweet_id=tweet.id, user_id=user_id, round=poll.round)
        if row := rows.first():
            if poll.round:  # the user's notification of a reset is valid only while a row exists
                rows.update(choices="", round=WITHDRAWN_ROUND)
            else:
                rows.delete()
            poll = count_vote(poll, tuple(map(int, row.choices)), -1)
            _save_votes({tweet.id: poll}, user_id)
    return replace(tweet, poll=poll, choices=())


def remove_votes(user_id: int, tweet_ids: Collection[int]) -> None:
    """Deletes the votes of a deleted account, and subtracts them from open polls.

    A poll that is over keeps its result, since a change would also reveal the vote. A remote poll
    keeps the numbers of its server.
    """
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        polls_by_tweet = _polls_of({id: tweet for id, tweet in tweets.items() if not tweet.url})
        changed_polls = {
            id: count_vote(polls_by_tweet[id], choices, -1)
            for (id, _voter_id), choices in selectors.find_choices(
                polls_by_tweet, [user_id]
            ).items()
            if not is_over(polls_by_tweet[id])
        }
        Vote.objects.filter(user_id=user_id, tweet_id__in=tweet_ids).delete()
        _save_votes(changed_polls, user_id)


@periodic.high_frequency
@periodic.when(lambda now: OpenPoll.objects.filter(expires_at__lte=now).order_by("expires_at"))
def end_polls() -> None:
    """Ends the expired polls. Each poll ends once, however many relays call this."""
    due_polls = OpenPoll.objects.filter(expires_at__lte=timezone.now()).order_by("expires_at")
    while ids := list(due_polls.values_list("tweet_id", flat=True)[:BATCH_SIZE]):
        _end(ids)


def repair_polls(tweet_ids: Collection[int]) -> None:
    """Recounts the polls from their votes, and schedules the end of each open poll."""
    with atomic("tweets"):
        polls_by_tweet = recount(_polls_of(Tweet.objects.lock(tweet_ids)))
        _save(polls_by_tweet)
        schedule_ends(tweet_ids, polls_by_tweet)


def schedule_ends(tweet_ids: Collection[int], polls_by_tweet: Mapping[int, Poll]) -> None:
    """Makes `OpenPoll` agree with the polls of these tweets, which the caller has locked."""
    OpenPoll.objects.filter(tweet_id__in=tweet_ids).delete()
    OpenPoll.objects.bulk_create(
        OpenPoll(tweet_id=id, expires_at=poll.expires_at)
        for id, poll in polls_by_tweet.items()
        if not poll.ended
    )


def _end(tweet_ids: Collection[int]) -> None:
    with atomic("tweets"):
        tweets = Tweet.objects.lock(tweet_ids)
        polls_by_tweet = _polls_of(tweets)
        # Another relay may have ended a poll, or its author may have prolonged it.
        ended_polls = {
            id: replace(poll, ended=True)
            for id, poll in polls_by_tweet.items()
            if is_over(poll) and not poll.ended
        }
        _save(ended_polls)
        schedule_ends(tweet_ids, polls_by_tweet | ended_polls)
        now = timezone.now()
        events = (
            PollEnded(tweet_id=id, author_id=tweets[id].user_id, at=now) for id in ended_polls
        )
        publish(*events, service="tweets")
    for poll in ended_polls.values():
        POLL_END_LAG.observe((now - poll.expires_at).total_seconds())


def _lock_poll(tweet_id: int) -> Poll:
    poll = _polls_of(Tweet.objects.lock([tweet_id])).get(tweet_id)
    if poll is None:
        raise no_such("tweet")
    return poll


def _polls_of(tweets: Mapping[int, Tweet]) -> dict[int, Poll]:
    return {id: poll for id, tweet in tweets.items() if (poll := polls.load(tweet.poll))}


def _save_votes(changed_polls: Mapping[int, Poll], user_id: int) -> None:
    _save(changed_polls, voter_id=user_id)
    now = timezone.now()
    publish(
        *(PollVoted(tweet_id=id, user_id=user_id, at=now) for id in changed_polls), service="tweets"
    )


def _save(changed_polls: Mapping[int, Poll], *, voter_id: int | None = None) -> None:
    execute_with_values(
        "tweets", _UPDATE_SQL, [(id, polls.dump(poll)) for id, poll in changed_polls.items()]
    )
    drop_after_commit("tweets", Change(entries=list(changed_polls), viewer=voter_id))
