"""Reports, with their copies of the profile and the tweets.

A report copies only those tweets and earlier versions that the reporter may read.
"""

import hashlib
from collections.abc import Collection, Iterable, Sequence
from datetime import timedelta

import orjson
from django.utils import timezone

from common.db import atomic, lock, with_new_id
from common.errors import NotFound, TooMany, no_such
from common.idempotency import check_key, reused_key
from common.ids import created_at, first_id_at
from grpc_services.clients import accounts, tweets
from grpc_services.clients.media import Attachment
from grpc_services.clients.versions import EarlierVersion, get_earlier_versions
from moderation import permissions
from moderation.models import Report, ReportedMedia, Snapshot
from moderation.services.cases import open_case, summarize

MAX_A_DAY = 50  # reports by one person
_DAY = timedelta(days=1)


def report(
    *,
    reporter_id: int,
    user_id: int,
    reason: str,
    tweet_ids: Collection[int] = (),
    text: str = "",
    idempotency_key: str | None = None,
) -> Report:
    """A repeated key returns the earlier report, even if its tweets are deleted by now."""
    permissions.report.check(reporter_id=reporter_id, user_id=user_id)
    tweet_ids = sorted(set(tweet_ids))
    new = Report(case_id=user_id, reporter_id=reporter_id, reason=reason, text=text)
    if idempotency_key is not None:
        check_key(idempotency_key)
        request = orjson.dumps([user_id, tweet_ids, reason, text])
        new.idempotency_key, new.request_hash = idempotency_key, hashlib.sha256(request).hexdigest()
    if earlier := _find_sent(new):
        return earlier

    user = accounts.find_user(user_id=user_id)
    if user is None:
        raise no_such("user")
    shown = _get_readable(tweet_ids, author_id=user_id, reporter_id=reporter_id)
    edited_ids = [tweet.id for tweet in shown if tweet.edited_at]
    versions = get_earlier_versions(edited_ids, viewer_id=reporter_id)
    snapshots = [copy_profile(user), *(_copy_tweet(one, versions.get(one.id, ())) for one in shown)]

    def write(id: int) -> Report:
        with atomic("moderation"):
            lock("moderation", f"reporter {reporter_id}")
            if earlier := _find_sent(new):
                return earlier
            _check_limit(reporter_id)
            new.id = id
            store(new, snapshots, username=user.username)
        return new

    return with_new_id(write, model=Report)


def get_user_id(username: str) -> int:
    """Ignores blocks: a block must not protect a harasser from reports."""
    user = accounts.find_user(username=username)
    if user is None:
        raise NotFound("there is no such user", fields={"username": ["belongs to no account"]})
    return user.id


def store(new: Report, snapshots: Sequence[Snapshot], *, username: str) -> None:
    """Puts a report into the queue, in the caller's transaction."""
    case = open_case(new.case_id, username)
    new.save(force_insert=True)
    for snapshot in snapshots:
        snapshot.report = new
    Snapshot.objects.bulk_create(snapshots)
    ReportedMedia.objects.bulk_create(
        ReportedMedia(report=new, media_id=picture["id"])
        for snapshot in snapshots
        for picture in snapshot.pictures
    )
    summarize(case)


def _find_sent(new: Report) -> Report | None:
    if not new.idempotency_key:
        return None
    own = Report.objects.filter(reporter_id=new.reporter_id)
    earlier = own.filter(idempotency_key=new.idempotency_key).first()
    if earlier and earlier.request_hash != new.request_hash:
        raise reused_key()
    return earlier


def _check_limit(reporter_id: int) -> None:
    since = timezone.now() - _DAY
    recent = Report.objects.filter(reporter_id=reporter_id, id__gte=first_id_at(since))
    ids = list(recent.values_list("id", flat=True))
    if len(ids) >= MAX_A_DAY:
        raise TooMany(
            f"you have sent {MAX_A_DAY} reports within a day; try again later",
            retry_after=int((created_at(min(ids)) - since).total_seconds()) + 1,
        )


def _get_readable(ids: Collection[int], *, author_id: int, reporter_id: int) -> list[tweets.Tweet]:
    """Gives one error for a missing, a hidden and another author's tweet."""
    readable = [
        tweet
        for tweet in tweets.get_readable(ids, viewer_id=reporter_id)
        if tweet.user_id == author_id and tweet.reposted_by_id is None
    ]
    if len(readable) < len(ids):
        problem = "must be tweets of this user that you can still see"
        raise NotFound("there is no such tweet", fields={"tweet_ids": [problem]})
    return readable


def copy_profile(user: accounts.User) -> Snapshot:
    fields = [f"{name}: {value}" for name, value in user.fields]
    lines = [user.display_name, user.bio, user.website, user.location, *fields]
    return _copy(None, lines, filter(None, (user.avatar, user.header)))


def _copy_tweet(tweet: tweets.Tweet, versions: Iterable[EarlierVersion]) -> Snapshot:
    lines = _lines(tweet.content_warning, tweet.content, tweet.poll.options if tweet.poll else ())
    for version in versions:
        lines.append(f"\nBefore edit {version.number}:")
        lines += _lines(version.content_warning, version.content, version.poll_options)
    snapshot = _copy(tweet.id, lines, tweet.media)
    snapshot.is_message = tweet.visibility == tweets.MENTIONED
    return snapshot


def _lines(warning: str, content: str, options: Iterable[str]) -> list[str]:
    return [warning and f"Warning: {warning}", content, *(f"Poll: {one}" for one in options)]


def _copy(tweet_id: int | None, lines: Iterable[str], media: Iterable[Attachment]) -> Snapshot:
    pictures = [{"id": one.id, "kind": one.kind, "alt": one.alt} for one in media]
    return Snapshot(tweet_id=tweet_id, text="\n".join(filter(None, lines)), pictures=pictures)
