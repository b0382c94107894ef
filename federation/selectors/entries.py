"""Reads the tweets and reposts that may leave the site, and finds their remote readers."""

from collections.abc import Collection, Mapping

from federation import permissions
from federation.models import Actor, Follower, SharedTweet
from federation.protocol.notes import SharedEntry
from federation.selectors import policies
from grpc_services.clients import accounts, sharing, tweets
from grpc_services.clients.sharing import LocalProfile
from grpc_services.clients.tweets import Tweet
from grpc_services.constants import FOLLOWERS
from hydration.visibility import NO_RELATION, Audience, People, audience_of

# An inbox's followers are checked in batches, until one of them may read the tweet.
_FOLLOWERS_PER_CHECK = 100


def get_entries(entry_ids: Collection[int]) -> dict[int, SharedEntry]:
    """Returns the entries that `permissions.share_entry` allows, in the order of the ids."""
    rows = tweets.get_tweets(entry_ids)
    profiles = sharing.get_profiles(
        {id for row in rows for id in (row.user_id, row.reposted_by_id, *row.recipient_ids) if id}
    )
    usernames = {
        id: profile.user.username
        for id, profile in profiles.items()
        if permissions.share_profile.allows(profile)
    }
    amended_at = dict(SharedTweet.objects.filter(id__in=entry_ids).values_list("id", "amended_at"))
    return {
        row.entry_id: SharedEntry(
            row,
            usernames,
            visibility=_visibility_of(row, profiles),
            updated_at=max(filter(None, (row.edited_at, amended_at.get(row.id))), default=None),
        )
        for row in rows
        if permissions.share_entry.allows(row, profiles)
    }


def find_entry(entry_id: int) -> SharedEntry | None:
    return get_entries([entry_id]).get(entry_id)


def _visibility_of(row: Tweet, profiles: Mapping[int, LocalProfile]) -> str:
    is_locked = row.reposted_by_id and profiles[row.reposted_by_id].user.locked
    return FOLLOWERS if is_locked else row.visibility


def find_readers(entry: SharedEntry, actors: Collection[Actor]) -> list[Actor]:
    """Returns the actors who may read the entry now."""
    relations = accounts.find_relations([(actor.id, entry.sender_id) for actor in actors])
    hidden_ids = accounts.find_hidden([actor.id for actor in actors]).user_ids
    host_policies = policies.get_policies({host for actor in actors for host in actor.hosts})
    audience = audience_of(entry.tweet)
    if entry.tweet.reposted_by_id and entry.is_restricted:
        audience = Audience(includes_followers=True, recipient_ids=())

    def may_read(actor: Actor) -> bool:
        relation = relations.get((actor.id, entry.sender_id), NO_RELATION)
        people = People(actor.id, relations={entry.sender_id: relation})
        return (
            actor.id not in hidden_ids
            and all(host_policies[host].may_talk for host in actor.hosts)
            and people.may_see(audience, author_id=entry.sender_id)
        )

    return [*filter(may_read, actors)]


def find_inboxes_with_readers(entry: SharedEntry, inboxes: Collection[str]) -> set[str]:
    remaining_inboxes, after_id = set(inboxes), 0
    while remaining_inboxes:
        follows = Follower.objects.filter(
            user_id=entry.sender_id, inbox__in=remaining_inboxes, actor_id__gt=after_id
        )
        batch = follows.select_related("actor").order_by("actor_id")[:_FOLLOWERS_PER_CHECK]
        if not (actors := [follow.actor for follow in batch]):
            break
        remaining_inboxes -= {reader.inbox for reader in find_readers(entry, actors)}
        after_id = actors[-1].id
    return set(inboxes) - remaining_inboxes
