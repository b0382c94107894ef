"""Compares federation's actors and follows with the accounts service, which is the authority.

It also finds deleted users whose deletion was never queued for other servers.
"""

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from itertools import batched

from accounts.models import Follow, FollowRequest, User
from accounts.selectors import find_deleted_user_ids
from accounts.services import remote_people
from common.database.transactions import atomic
from common.errors import NotFound
from federation.models import (
    SITE_ID,
    Actor,
    Exclusion,
    Follower,
    Holder,
    Incoming,
    Key,
    ReceivedActivity,
    SentBlock,
    SentFollow,
    SharedTweet,
)
from federation.services import keys
from federation.services.delivery import following, holders, publishing, relations
from grpc_services.clients.accounts import Pair
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

# Maps the ids of a remote person and a local user to whether their follow is accepted.
type _States = dict[Pair, bool]

PAGE_SIZE = 500
_USER_MODELS = (Exclusion, Follower, Holder, Key, SentBlock, SharedTweet)

_NO_ACTOR = "has an account but no actor"
_NO_ACCOUNT = "has an actor but no account"
_NO_COPY = "is missing among the remote followers of"
_NO_ACTIVITY = "has no Follow activity for"
_ENDED = "no longer follows"
_WRONG_STATE = "has the wrong state as a follower of"
_NOT_SENT = "has the wrong state as somebody followed by"
_DELETED = "is deleted, but not for other servers"
# These repairs cannot be undone.
_LOSSES = {
    _NO_ACTOR: "remote people",
    _NO_ACCOUNT: "remote people",
    _NO_ACTIVITY: "remote follows",
    _ENDED: "remote follows",
    _DELETED: "other servers' copies of missing accounts",
}


def find() -> Iterator[CheckedPage]:
    for users in pages(User.objects.exclude(handle=None).only("id"), PAGE_SIZE):
        yield CheckedPage(len(users), _compare_people({user.id for user in users}))
    for actors in pages(Actor.objects.exclude(handle="").only("id"), PAGE_SIZE):
        yield CheckedPage(0, _compare_people(find_deleted_user_ids([actor.id for actor in actors])))
    after_id = SITE_ID
    while user_ids := _next_user_ids(after_id):
        yield CheckedPage(len(user_ids), _find_deleted_users(user_ids))
        after_id = user_ids[-1]


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    user_ids = {finding.id for finding in findings if finding.problem == _DELETED}
    current_findings = _find_deleted_users(user_ids)
    for ids in batched({finding.id for finding in findings} - user_ids, PAGE_SIZE):
        current_findings += _compare_people(set(ids))
    return sorted(set(current_findings).intersection(findings))


def repair(findings: Sequence[Finding]) -> None:
    for finding in findings:
        if finding.problem == _DELETED:
            keys.get_key(finding.id)  # pruning finds the user's rows by the key
            publishing.publish_account_deletion(finding.id)
        elif finding.problem == _NO_ACTOR:
            remote_people.delete(user_id=finding.id)
        elif finding.problem == _NO_ACCOUNT:
            Actor.objects.filter(id=finding.id).delete()
        elif finding.problem == _NOT_SENT:
            following.sync({(finding.item, finding.id)})
        else:
            _repair_follow(finding.problem, finding.id, finding.item)


def _repair_follow(problem: str, actor_id: int, user_id: int) -> None:
    if problem == _NO_ACTIVITY:  # without the activity's id, no `Reject` could ever end the follow
        with suppress(NotFound):
            remote_people.set_relation(
                "follow", user_id=actor_id, target_id=user_id, is_undone=True
            )
    elif problem == _NO_COPY:
        _copy_follow(actor_id, user_id)
    elif problem == _WRONG_STATE:
        Follower.objects.filter(actor_id=actor_id, user_id=user_id).update(is_accepted=False)
    relations.apply_consent(user_id)
    relations.sync_follows({(actor_id, user_id)})


def _copy_follow(actor_id: int, user_id: int) -> None:
    """Keeps the original's id, which shows whether the user has stopped sharing since."""
    original = (
        Follow.objects.filter(follower_id=actor_id, following_id=user_id).first()
        or FollowRequest.objects.filter(user_id=actor_id, target_id=user_id).first()
    )
    if original and (activity := _find_activity(actor_id, user_id)):
        actor = activity.actor
        columns = {"id": original.id, "inbox": actor.inbox, "follow_uri": activity.uri}
        with atomic("federation"):
            actor.follows.get_or_create(user_id=user_id, defaults=columns)
            holders.add_follower(user_id, actor)


def _find_activity(actor_id: int, user_id: int) -> ReceivedActivity | None:
    follows = ReceivedActivity.objects.filter(type="Follow", undone_at=None)
    return follows.filter(actor_id=actor_id, target_id=user_id).last()


def _compare_people(ids: set[int]) -> list[Finding]:
    """Skips people with a waiting activity, because it may be half applied."""
    busy_ids = Incoming.objects.filter(signer_id__in=ids).values_list("signer_id", flat=True)
    ids = ids - set(busy_ids.distinct())
    account_ids = ids - find_deleted_user_ids(ids)
    actor_ids = set(Actor.objects.filter(id__in=ids).values_list("id", flat=True))
    return [
        *(Finding(f"person {id}", _NO_ACTOR, id) for id in account_ids - actor_ids),
        *(Finding(f"person {id}", _NO_ACCOUNT, id) for id in actor_ids - account_ids),
        *_compare_follows(account_ids & actor_ids),
        *_compare_sent_follows(account_ids & actor_ids),
    ]


def _compare_follows(ids: Collection[int]) -> Iterator[Finding]:
    originals = _map_states(
        FollowRequest.objects.filter(user_id__in=ids).values_list("user_id", "target_id"),
        Follow.objects.filter(follower_id__in=ids).values_list("follower_id", "following_id"),
    )
    copies = _map_copies(Follower.objects.filter(actor_id__in=ids))
    for pair in _list_differences(originals, copies):
        if pair in copies:
            problem = _WRONG_STATE if pair in originals else _ENDED
        else:
            problem = _NO_COPY if _find_activity(*pair) else _NO_ACTIVITY
        yield Finding(f"person {pair[0]}", problem, *pair)


def _compare_sent_follows(ids: Collection[int]) -> Iterator[Finding]:
    originals = _map_states(
        FollowRequest.objects.filter(target_id__in=ids).values_list("target_id", "user_id"),
        Follow.objects.filter(following_id__in=ids).values_list("following_id", "follower_id"),
    )
    copies = _map_copies(SentFollow.objects.filter(actor_id__in=ids))
    for actor_id, user_id in _list_differences(originals, copies):
        yield Finding(f"person {actor_id}", _NOT_SENT, actor_id, user_id)


def _map_states(requests: Iterable[Pair], follows: Iterable[Pair]) -> _States:
    return dict.fromkeys(requests, False) | dict.fromkeys(follows, True)


def _map_copies(rows: Iterable[Follower | SentFollow]) -> _States:
    return {(row.actor_id, row.user_id): row.is_accepted for row in rows}


def _list_differences(originals: _States, copies: _States) -> list[Pair]:
    """Skips deleted users, whose copies stay until the `Delete` is delivered."""
    pairs = {pair for pair, _ in originals.items() ^ copies.items()}
    deleted_ids = find_deleted_user_ids({user_id for _, user_id in pairs})
    return [(actor_id, user_id) for actor_id, user_id in pairs if user_id not in deleted_ids]


def _next_user_ids(after_id: int) -> list[int]:
    user_ids: set[int] = set()
    for model in _USER_MODELS:
        rows = model.objects.filter(user_id__gt=after_id).order_by("user_id")
        user_ids.update(rows.values_list("user_id", flat=True).distinct()[:PAGE_SIZE])
    return sorted(user_ids)[:PAGE_SIZE]


def _find_deleted_users(user_ids: Collection[int]) -> list[Finding]:
    deleted_ids = find_deleted_user_ids(user_ids)
    retired_keys = Key.objects.filter(user_id__in=deleted_ids, deleted_at__isnull=False)
    return [
        Finding(f"user {id}", _DELETED, id)
        for id in deleted_ids - set(retired_keys.values_list("user_id", flat=True))
        if any(model.objects.filter(user_id=id).exists() for model in _USER_MODELS)
    ]


CHECK = Check(
    name="federation",
    unit="people",
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda _: ["tweets", "federation"],
    deletes=lambda finding: _LOSSES.get(finding.problem, ""),
    count_stored=User.objects.count,
)
