"""Turns a `Flag` into a report by its host, and forwards the reports of local users."""

from collections.abc import Mapping
from hashlib import sha256

from common.errors import TooMany
from federation.errors import REFUSALS, Dropped
from federation.models import SITE_ID, Actor, Follower, Kind
from federation.protocol.incoming import Activity
from federation.protocol.notes import SharedEntry
from federation.selectors import entries, policies
from federation.services.delivery import queueing
from federation.services.remote import actors
from grpc_services.clients import moderation, sharing


def receive(actor: Actor, flag: Activity, *, key: str) -> None:
    if any(policy.rejects_reports for policy in policies.get_policies(actor.hosts).values()):
        raise Dropped("reports_rejected")
    if actors.is_suspended(actor):
        raise Dropped("not_permitted")
    tweets = [
        entry.tweet
        for entry in entries.get_entries(flag.tweet_ids).values()
        if not entry.tweet.reposted_by_id and _has_reached(entry, actor.host)
    ]
    user_id = flag.target_id or (tweets[0].user_id if tweets else 0)
    # A user must not escape a report by switching off.
    profile = sharing.find_profile(user_id)
    if not profile or not entries.has_ever_shared(profile):
        raise Dropped("unknown_object")
    try:
        moderation.receive_report(
            host=actor.host,
            key=sha256(key.encode()).hexdigest(),
            user_id=user_id,
            tweet_ids=[tweet.id for tweet in tweets if tweet.user_id == user_id],
            comment=flag.comment,
        )
    except TooMany:
        raise Dropped("too_many_reports") from None
    except REFUSALS:
        raise Dropped("not_permitted") from None


def _has_reached(entry: SharedEntry, host: str) -> bool:
    """Keeps a host from showing our moderators a restricted tweet whose id it has only guessed."""
    if not entry.is_restricted or any(actor.host == host for actor in entry.actors.values()):
        return True
    followers = Follower.objects.filter(user_id=entry.sender_id, actor__host=host, is_accepted=True)
    return not entry.is_direct and followers.exists()


def forward(user_ids: Mapping[int, int]) -> None:
    """Queues a `Flag` by the site's actor. `user_ids` maps each report to the reported person."""
    people = Actor.objects.in_bulk(set(user_ids.values()))
    for report_id, user_id in user_ids.items():
        if actor := people.get(user_id):
            queueing.queue_for_actor(actor, Kind.FLAG, sender_id=SITE_ID, subject_id=report_id)
