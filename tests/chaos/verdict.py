"""Compares the writes of `Newcomers` with the database, and counts the losses of a failed run."""

from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, suppress
from threading import Event, Thread

import psycopg2

from common.limits.counts import NUM_RECOVERY_CODES
from deploy.local.conditions import wait_until
from grpc_services.clients import polls
from tests.chaos.ledgers import compare_tweets
from tests.chaos.load import Ledger
from tests.chaos.newcomers import POSTS_PER_THREAD, Newcomers, Write
from tests.chaos.people import in_flight
from tests.chaos.site import START_SECONDS, Site

_FIRST_POSTS_SQL = (
    "SELECT split_part(content, ' ', 2) FROM tweets_tweet WHERE content LIKE '{} % 0'"
)
_JOIN_OWNER_SQL = "JOIN accounts_user ON accounts_user.id = user_id"
# The names of the stored writes of each kind.
STORED_WRITES_SQL = {
    "account": "SELECT username FROM accounts_user",
    "poll": "SELECT split_part(content, ' ', 2) FROM tweets_tweet WHERE content LIKE 'poll %'",
    "vote": f"SELECT concat_ws(' ', username, tweet_id, choices) "
    f"FROM tweets_vote {_JOIN_OWNER_SQL}",
    **{
        kind: _FIRST_POSTS_SQL.format(kind)
        for kind in ("thread", "published", "scheduled", "import")
    },
    # A draft is either saved or published.
    "draft": f"SELECT username FROM tweets_draft {_JOIN_OWNER_SQL} UNION ALL "
    + _FIRST_POSTS_SQL.format("published"),
    "list": "SELECT name FROM accounts_peoplelist",
    "member": f"SELECT username FROM accounts_listmember {_JOIN_OWNER_SQL}",
    "filter": "SELECT phrase FROM accounts_filter",
    "message": f"SELECT username FROM tweets_chattweet {_JOIN_OWNER_SQL}",
    "report": "SELECT text FROM moderation_report",
    "action": "SELECT explanation FROM moderation_action",
    "factor": f"SELECT username FROM otp_totp_totpdevice {_JOIN_OWNER_SQL} "
    "WHERE confirmed AND two_factor",
    # This returns a row for each missing code, so it also finds a factor without its codes.
    "spent code": "SELECT username FROM accounts_user, "
    f"generate_series(1, {NUM_RECOVERY_CODES}) number "
    "WHERE two_factor AND number > "
    "(SELECT count(*) FROM accounts_recoverycode WHERE user_id = accounts_user.id)",
    "export": f"SELECT username FROM archives_job {_JOIN_OWNER_SQL} "
    "WHERE kind = 'export' AND state = 'done'",
}
_DUE_WORK_SQL = """
SELECT 'poll', tweet_id FROM tweets_openpoll
UNION ALL SELECT 'draft', id FROM tweets_draft WHERE due_at IS NOT NULL
UNION ALL SELECT 'action', id FROM moderation_action WHERE due_at IS NOT NULL
UNION ALL SELECT kind, id FROM archives_job WHERE state IN ('waiting', 'running')
UNION ALL SELECT 'push', id FROM notifications_push
UNION ALL SELECT 'preview', id FROM media_linkpreview WHERE due_at IS NOT NULL
"""


def wait_until_idle(site: Site) -> None:
    """Waits until all background work in the database is done and its events are handled."""
    wait_until(lambda: not site.query(_DUE_WORK_SQL), START_SECONDS, poll_seconds=0.2)
    wait_until(lambda: not in_flight(site), START_SECONDS, poll_seconds=0.2)


@contextmanager
def counting_losses_after_failure(
    site: Site,
    load: Sequence[Thread],
    stop: Event,
    list_ledgers: Callable[[], list[Ledger]],
    say: Callable[[str], None],
    *,
    word: str,
) -> Iterator[None]:
    """If the block fails or is interrupted, stops the load and still reports the lost writes."""
    try:
        yield
    except BaseException:
        stop.set()
        for thread in filter(Thread.is_alive, load):
            thread.join(60)
        try:
            wait_until(lambda: _has_database(site), START_SECONDS, poll_seconds=1)
        except TimeoutError:
            say("chaos: ended early; nothing was counted, because the database does not respond")
        else:
            say(f"chaos: these queues still had events: {in_flight(site)}")
            with suppress(Exception):  # if a server is still down, pending work is reported
                wait_until_idle(site)
            lost, twice, tweets = compare_tweets(site, list_ledgers(), word=word)
            others = [
                line
                for thread in load
                if isinstance(thread, Newcomers)
                for line in find_wrong_writes(site, thread, thread.acknowledged)
            ]
            say(
                f"chaos: ended early; {tweets} tweets checked, {len(lost)} lost, {len(twice)} "
                f"twice; {len(others)} other writes are wrong or still waiting"
            )
            for line in (*lost, *twice, *others):
                say(f"  {line}")
        raise


def _has_database(site: Site) -> bool:
    with suppress(psycopg2.Error):
        return bool(site.query("SELECT 1"))
    return False


def find_wrong_writes(site: Site, load: Newcomers, expected_writes: set[Write]) -> list[str]:
    """Returns the writes that are lost, duplicated or incomplete. The system must be idle."""
    stored = Counter(
        (kind, name)
        for kind, sql in STORED_WRITES_SQL.items()
        for (name,) in site.query(sql)
        if name.startswith(load.word)
    )
    return [
        *load.unexpected,
        *(f"{write} is lost" for write in expected_writes - stored.keys()),
        *(f"{write} is there too often" for write in stored - Counter(load.tried)),
        *_compare_threads(site, load.word),
        *_compare_polls(site, load.word),
        *_compare_log(site),
    ]


def _compare_threads(site: Site, word: str) -> Iterator[str]:
    for thread, parts in site.query(
        "SELECT left(content, -2), array_agg(right(content, 1)::int) FROM tweets_tweet "
        f"WHERE content LIKE '% {word}% _' GROUP BY 1"
    ):
        if sorted(parts) != list(range(POSTS_PER_THREAD)):
            yield f"{thread} has the parts {parts}"


def _compare_polls(site: Site, word: str) -> Iterator[str]:
    votes = Counter(site.query("SELECT tweet_id, choices::int FROM tweets_vote"))
    ends = site.query(
        "SELECT body::text FROM messaging_outboxevent WHERE routing_key = 'poll.ended'"
    )
    for id, column in site.query(
        f"SELECT id, poll FROM tweets_tweet WHERE content LIKE 'poll {word}%'"
    ):
        poll, num_ends = polls.load(column), sum(str(id) in body for (body,) in ends)
        if not (poll and poll.ended and list(poll.votes) == [votes[id, 0], votes[id, 1]]):
            yield f"poll {id} is open or differs from its votes: {poll}"
        if num_ends != 1:
            yield f"poll {id} has ended {num_ends} times"


def _compare_log(site: Site) -> Iterator[str]:
    actions = Counter(site.query("SELECT case_id, kind FROM moderation_action"))
    logged = Counter(site.query("SELECT user_id, step FROM moderation_logentry"))
    leavers = site.query("SELECT id FROM accounts_user WHERE left_at IS NOT NULL")
    actions.update((id, "mark_as_left") for (id,) in leavers)
    if actions != logged:
        yield f"the log lacks {actions - logged} and has too many of {logged - actions}"
