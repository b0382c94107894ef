"""Runs all cases on one site, in this process and without the background threads."""

import json
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from datetime import timedelta
from functools import cache, partial, reduce
from importlib import import_module
from pathlib import Path
from string import Template
from typing import Any, NamedTuple

import redis
from django.conf import settings
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.db import connection
from django.test import Client, override_settings
from django.utils import timezone
from django.utils.module_loading import import_string

from accounts.auth import tokens
from accounts.mail import texts
from accounts.models import Broadcast, DomainChange, EmailState, QueuedMail, User
from accounts.selectors.broadcasts import REMINDER_GAP
from accounts.services import apply_domain_changes, digests, restrictions
from accounts.services.auth import apps, password_reset
from accounts.services.registration import create_account
from archives.models import UNFINISHED_STATES, Job
from archives.services.running import run_jobs
from benchmarks.growth import cases, factors, remote, seeding, single_sign_on
from benchmarks.growth.cases import Case
from common.database.transactions import execute
from common.jobs import collect_jobs
from common.tokens.vote_links import make_vote_url
from deploy.local import claims
from federation.models import Lane
from media.models import LinkPreview
from media.services.claims import confirm_claims
from messaging import periodic, relay
from messaging.broker import broker
from messaging.pairing import storage
from messaging.watches import Watch
from messaging.worker import workers
from notifications.models import MailSetting, Push
from notifications.services.mailing import mail_unread
from web.pages.version import VERSION_HEADER, page_version

# The work that these constants limit grows with the site until it reaches the limit. They are
# lowered here, so that both sites reach them.
CAPS = {
    "tweets.trends._MAX_USES": 10,
    "tweets.tag_history.MAX_USES": 2,
    "tweets.trending_tweets._MAX_ROWS": 10,
    "tweets.trending_tweets._MAX_LOCAL_TWEETS": 10,
    "tweets.selectors.listings.MAX_RANKED_REPLIES": 100,
    "tweets.selectors.profiles.EXCEPTIONS_DEPTH": 20,
    "tweets.selectors.profiles.TAG_USES_DEPTH": 200,
    "accounts.selectors.suggestions._MAX_RECENT_FOLLOWS": 200,
    "tweets.services.deletion.BATCH_SIZE": 50,
    "tweets.selectors.auto_deletion.MAX_PREVIEW_ROWS": 100,
    "notifications.services.requests.BATCH_SIZE": 50,
    "accounts.services.relations.domain_blocks.SLICE_SIZE": 50,
    "accounts.services.relations.domain_blocks.MAX_ENDED_PAIRS": 5,
    "common.admin.MAX_ROWS": 100,
    "tweets.admin.MAX_ROWS": 100,
}

_BUFFERS_SQL = """
SELECT sum(pg_stat_get_blocks_fetched(oid))::bigint FROM pg_class
WHERE relnamespace = 'public'::regnamespace
"""
# Autovacuum is off here, and handlers empty these tables. Without a vacuum, the next case would
# read their dead rows.
_VACUUM_SQL = "VACUUM messaging_queuedmessage, messaging_outboxevent, notifications_request"
_SEARCH_REPEATS = 5  # the fastest run is reported
_NAMED_USERS = ("retired", "bot", "locked", "talker")
_SQL_BY_NAME = {
    "root": "(SELECT tweet_id FROM moderation_snapshot LIMIT 1)",
    "middle": "(SELECT tweet_id FROM moderation_snapshot LIMIT 1) - 1",
    "day": "at(tid(0))::date + 700",
    "small": "tid(77)",
    "tomorrow": "to_json(now() + '1 day') #>> '{}'",
    "oldest": "min(id) FROM tweets_tweet WHERE user_id = uid(1) AND visibility = 'public'"
    " AND repost_of_id IS NULL",
    "star": "uid(1)",
    "plain": "uid(5)",
    "dora": "rid(1)",
    "actor": "uri_of(1)",
    "host": "host_of(1)",
    "post": "pid(5000)",
    "listener": "uid(9)",
    **{name: f"id FROM accounts_user WHERE username = '{name}'" for name in _NAMED_USERS},
    "asker": "max(user_id) FROM accounts_followrequest",
    "newest_client": "client_id FROM accounts_app ORDER BY id DESC LIMIT 1",
    "device_key": "p256dh FROM notifications_subscription LIMIT 1",
    "device_secret": "auth FROM notifications_subscription LIMIT 1",
    "linked": "name_of(101)",
    "warned": "name_of(26)",
    "warning": "tid(26)",
    "asking": "username FROM accounts_user WHERE id = (SELECT max(user_id)"
    " FROM accounts_followrequest)",
    "draft": "max(id) FROM tweets_draft",
    "filter": "max(id) FROM accounts_filter",
    "job": "max(id) FROM archives_job",
    "media": "max(id) FROM media_media WHERE user_id = uid(1)",
    "file": "substring(picture(uid(1) + 1) FROM 'files/([^\"]*)')",
    "chat": "chat_id FROM tweets_chatmember WHERE user_id = uid(8)"
    " AND chat_id IN (SELECT chat_id FROM tweets_chatmember WHERE user_id = uid(9))"
    " ORDER BY written_id DESC LIMIT 1",
    "notification": "max(id) FROM notifications_notification WHERE state = 0 AND user_id = uid(1)",
    "app_notification": "max(app_id) FROM notifications_notification"
    " WHERE state = 0 AND user_id = uid(1)",
    "request": "max(id) FROM notifications_request",
    "early_request": "id FROM notifications_request ORDER BY id LIMIT 1 OFFSET 3",
    "oldest_session": "min(id) FROM accounts_login WHERE user_id = uid(0) AND epoch = 1",
    "passkey": "max(id) FROM accounts_passkey WHERE user_id = uid(0)",
}
_CODE_MAKERS = {"app_code": factors.make_app_code, "recovery_code": factors.make_recovery_code}


_error_responses: dict[str, str] = {}  # by case


class Cost(NamedTuple):
    name: str
    figure: float  # buffers, or milliseconds of CPU
    is_linear: bool = False
    is_cpu: bool = False
    cap: int = 0
    is_remote: bool = False  # only a site that federates has the case


class _Placeholders(dict[str, Any]):
    """The values of the `$name` placeholders. Uncaptured values are looked up on each use."""

    def __missing__(self, name: str) -> Any:
        if name in _SQL_BY_NAME:
            return execute("tweets", f"SELECT {_SQL_BY_NAME[name]}", [])[0][0]
        if name in _CODE_MAKERS:
            return _CODE_MAKERS[name]()
        if name == "notified_call":
            earlier = {"user_id": 0, "cursor": None, "created_at": timezone.now() - REMINDER_GAP}
            Broadcast.objects.get_or_create(earlier, tweet_id=int(self["call"]))
            return self["call"]
        if name == "vote_link":
            User.objects.filter(username="plain").update(email_state=EmailState.CONFIRMED)
            user = User.objects.get(username="plain")
            url = make_vote_url(
                user_id=user.id,
                tweet_id=int(self["call"]),
                epoch=user.session_epoch,
                email=user.email,
                question="",
            )
            return url.partition("link=")[2]
        user = User.objects.get(username="joiner")
        if name == "reset":
            return password_reset.make_link(user)
        return texts.make_link(user.id, {"confirm": user.new_email or user.email}[name])


def main(smallest: int, scale: int, file: Path) -> None:
    if missing := cases.find_missing(cases.list_all()):
        sys.exit(f"benchmarks/growth has no case for {', '.join(missing)}")
    for path, value in CAPS.items():
        module, _, name = path.rpartition(".")
        vars(import_module(module))[name] = min(value, import_string(path))
    with (
        claims.claim([claims.Database(settings.DATABASE_URL, is_temporary=True)]),
        single_sign_on.serve_provider(),
    ):
        call_command("migrate", verbosity=0)
        storage.may_delete()  # gives the empty storage this site's id
        seeding.fill(people=smallest * scale, smallest=smallest)
        # With parallel workers, the plans would depend on the server's cores.
        execute("tweets", "SET max_parallel_workers_per_gather = 0", [])
        connection.close_at = None
        file.write_text(json.dumps(list(_measure_all(_Placeholders()))))
        connection.close()
    if _error_responses:
        sys.exit("\n".join(f"{case}: {response}" for case, response in _error_responses.items()))


def _measure_all(names: _Placeholders) -> Iterator[Cost]:
    writes = list(cases.list_writes())
    first = next(number for number, case in enumerate(writes) if case.method == "READS")
    yield from _measure_writes(writes[:first], names)
    for case in cases.list_reads():
        yield from _measure_read(case, names)
    jobs = collect_jobs(*settings.SERVICES)
    for path in [*jobs.relay, *jobs.worker, *jobs.prunes]:
        _check_that_no_request_is_due()
        # This first run is not measured, because the backlog that it clears grows with the site.
        import_string(path)()
        yield Cost(path, _count_buffers(partial(_run_idle, path)))
    yield _measure_digests()
    if settings.FEDERATES:
        yield from (cost._replace(is_remote=True) for cost in _measure_remote(names))
    yield from _measure_writes(writes[first + 1 :], names)


def _measure_remote(names: _Placeholders) -> Iterator[Cost]:
    for case in cases.list_reads(cases.REMOTE_READS):
        yield from _measure_read(case, names)
    _handle_all()  # the events of pruning
    yield from _measure_writes(cases.list_writes(cases.REMOTE_WRITES), names)
    remote.check_all_applied()


def _check_that_no_request_is_due() -> None:
    """Exits if a push, a link preview or a lane is due, because it would contact another host.

    Only the periodic jobs send such requests. They run once, before most of the write cases.
    """
    soon = timezone.now() + timedelta(hours=1)
    if any(model.objects.filter(due_at__lt=soon).exists() for model in (Push, LinkPreview, Lane)):
        sys.exit("a case before READS causes a request to a host: move it below that line")


def _measure_read(case: Case, names: _Placeholders) -> Iterator[Cost]:
    send = _prepare(case, names)
    claims.empty_redis(_redis())
    yield Cost(f"{case} (cold)", _count_buffers(send), case.is_linear, cap=case.cap)
    yield Cost(str(case), _count_buffers(send), case.is_linear, cap=case.cap)
    if case.path.startswith("/search?"):
        ms = min(_time(send) for _ in range(_SEARCH_REPEATS))
        yield Cost(f"{case} (CPU)", ms, case.is_linear, is_cpu=True)


def _measure_writes(writes: Iterable[Case], names: _Placeholders) -> Iterator[Cost]:
    for case in writes:
        yield Cost(str(case), _count_buffers(_prepare(case, names)))
        yield Cost(f"{case} (handlers)", _count_buffers(_handle_all), case.is_linear)
        execute("tweets", _VACUUM_SQL, [])


def _create_unshared_user(username: str) -> None:
    """Creates an account that can be renamed. An app's sign-up does not turn on sharing."""
    email = f"{username}@example.com"
    create_account(email=email, username=username, password=seeding.PASSWORD, is_by_app=True)


def _prepare(case: Case, names: _Placeholders) -> Callable[[], None]:
    """Returns a function that sends the request. Look-ups happen here, and are not measured."""
    person, path, body = (
        Template(text).substitute(names) for text in (case.person, case.path, case.body)
    )
    if case.method in ("SUSPEND", "RESTORE"):
        user_id = User.objects.get(username=path).id
        return partial(getattr(restrictions, case.method.lower()), user_id=user_id)
    if case.method == "CREATE":
        return partial(_create_unshared_user, path)
    if case.method == "MAIL":
        user_id = User.objects.get(username=path).id
        MailSetting.objects.filter(user_id=user_id).update(due_at=timezone.now())
        return mail_unread
    if case.method == "EXPIRE":
        return single_sign_on.prepare_expiry(path)
    if path.startswith(single_sign_on.LOGIN_PATH):
        return partial(single_sign_on.visit, person, path, body)
    uses_app_token = path.startswith(("/api/", "/oauth/userinfo"))
    sign_in = (
        _browser_client
        if case.client.endswith("page")
        else _app_client
        if uses_app_token
        else _api_client
    )
    if person == remote.PERSON:
        request = remote.prepare_request(names["actor"], case.method, path, body)
    elif body.startswith("@"):
        request = partial(sign_in(person).post, path, {"file": _upload(body[1:])})
    else:
        request = partial(sign_in(person).generic, case.method, path, body, "application/json")

    def send() -> None:
        with override_settings(MEMBERS_ONLY=case.client.startswith("club")):
            response = request()
        if response.status_code >= 400:
            _error_responses[str(case)] = f"{response.status_code} {response.content[:200]!r}"
        elif case.capture:
            name, source = case.capture
            names[name] = reduce(lambda value, key: value[key], source.split("."), response.json())

    return send


def _upload(name: str) -> SimpleUploadedFile:
    if name.endswith(".txt"):
        return SimpleUploadedFile(name, b"The minutes of the meeting\n")
    if name.endswith(".csv"):
        return SimpleUploadedFile(name, b"Account address\nbot\nretired\n")
    return SimpleUploadedFile(name, next(Path(settings.MEDIA_ROOT).glob("files/1-*")).read_bytes())


def _api_client(person: str) -> Client:
    if person == "anybody":
        return Client()
    user = User.objects.get(username=person)
    if person == factors.PERSON or user.two_factor:  # their changes need a confirmed session
        token = factors.get_confirmed_token(user, user.session_epoch)
    else:
        token = tokens.issue(user).token
    return Client(headers={"Authorization": f"Bearer {token}"})


@cache
def _app_client(person: str) -> Client:
    """Returns a client with an app's token for the user. `anybody` gets the app's own token."""
    scope = "read write push"
    app, _ = apps.register_app(name="Bench", website="", redirect_uris=["app://"], scope=scope)
    user = User.objects.filter(username=person).first()
    token = apps.create_grant(app=app, user=user, scope=scope)
    return Client(headers={"Authorization": f"Bearer {token}"})


@cache
def _browser_client(person: str) -> Client:
    client = Client(headers={"Accept": "text/html", VERSION_HEADER: page_version()})
    if person == "boss":
        client.force_login(User.objects.get(username=person))
    elif person != "anybody":
        client.post("/login", {"email": f"{person}@example.com", "password": seeding.PASSWORD})
    if person == factors.PERSON:
        client.post("/login/code", {"code": factors.make_app_code()})
    return client


@cache
def _redis() -> redis.Redis:
    return redis.Redis.from_url(str(settings.REDIS_URL))


@override_settings(MEMBERS_ONLY=True, DEFAULT_FROM_EMAIL="site@example.com")
def _measure_digests() -> Cost:
    """The job looks at every member once an hour, so its cost is linear."""
    digests.switch_digest(is_on=True, moderator="")
    while digests.queue_digests():
        pass
    QueuedMail.objects.filter(kind="digest").delete()
    return Cost("queue_digests", _count_buffers(digests.queue_digests), is_linear=True)


def _run_idle(path: str) -> None:
    if work := periodic.list_work(path):
        Watch(*work).has_work()
    import_string(path)()


def _handle_all() -> None:
    """Runs the jobs and handles the events that a write has caused."""
    unfinished = Job.objects.filter(state__in=UNFINISHED_STATES)
    while unfinished.exists():
        run_jobs()
    confirm_claims()
    remote.receive_all()
    while DomainChange.objects.exists():
        apply_domain_changes()
    while relay.relay_all(broker()) + sum(map(broker().run_once, workers().values())):
        pass


def _count_buffers(work: Callable[[], object]) -> int:
    before = _read_buffers()
    work()
    return _read_buffers() - before


def _read_buffers() -> int:
    """Returns how many buffers of our tables and indexes this database has read so far."""
    execute("tweets", "SELECT pg_stat_force_next_flush()", [])
    return int(execute("tweets", _BUFFERS_SQL, [])[0][0])


def _time(work: Callable[[], None]) -> float:
    started_at = time.process_time()
    work()
    return (time.process_time() - started_at) * 1000
