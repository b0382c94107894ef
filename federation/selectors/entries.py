"""Reads the tweets and reposts that may leave the site, and finds their remote readers."""

from collections.abc import Collection, Mapping

from common.fediverse.ids import tweet_uri
from federation import permissions
from federation.models import Actor, Follower, Key, SharedTweet
from federation.protocol.notes import SharedEntry
from federation.selectors import groups, policies, quotes
from grpc_services.clients import accounts, enforcement, remote_tweets, sharing, tweets
from grpc_services.clients.sharing import LocalProfile
from grpc_services.clients.tweets import Tweet
from grpc_services.domain.constants import FOLLOWERS
from hydration.visibility import NO_RELATION, Audience, People, audience_of

# An inbox's followers are checked in batches, until one of them may read the tweet.
_FOLLOWERS_PER_CHECK = 100


def get_entries(entry_ids: Collection[int]) -> dict[int, SharedEntry]:
    """Returns the entries that `permissions.share_entry` allows, in the order of the ids."""
    return _build_entries(tweets.get_tweets(entry_ids))


def _build_entries(rows: Collection[Tweet]) -> dict[int, SharedEntry]:
    profiles = sharing.get_profiles(
        {id for row in rows for id in (row.user_id, row.reposted_by_id, *row.recipient_ids) if id}
    )
    usernames = {
        id: profile.user.username
        for id, profile in profiles.items()
        if permissions.share_profile.allows(profile)
    }
    rows = [row for row in rows if permissions.share_entry.allows(row, profiles)]
    entry_ids = [row.entry_id for row in rows]
    amended_at = dict(SharedTweet.objects.filter(id__in=entry_ids).values_list("id", "amended_at"))
    actors = Actor.objects.in_bulk(
        {id for row in rows for id in _list_concerned(row)} - profiles.keys()
    )
    # An actor keeps a handle that has passed to somebody else, and its account does not.
    usernames |= {id: user.username for id, user in enforcement.get_standings(actors).items()}
    remote_uris = {row.id: row.uri for row in rows if row.uri} | remote_tweets.get_uris(
        {id for row in rows for id in (row.parent_id, row.quote_of) if id}
    )
    shared_quotes = quotes.find_shared_quotes(rows)
    shared_entries = {
        row.entry_id: SharedEntry(
            row,
            usernames,
            visibility=_visibility_of(row, profiles),
            updated_at=max(filter(None, (row.edited_at, amended_at.get(row.id))), default=None),
            actors={id: actors[id] for id in _list_concerned(row) if id in actors},
            remote_uris=remote_uris,
            quote=shared_quotes.get(row.entry_id),
        )
        for row in rows
    }
    return shared_entries | _address_groups(shared_entries.values())


def _address_groups(shared_entries: Collection[SharedEntry]) -> dict[int, SharedEntry]:
    """Returns the unrestricted replies in the threads of communities, each with its group."""
    replies = [
        (entry, entry.tweet.root_id)
        for entry in shared_entries
        if entry.tweet.root_id and not (entry.tweet.reposted_by_id or entry.is_restricted)
    ]
    groups_by_root = groups.find_groups({root_id for _, root_id in replies})
    return {
        entry.tweet.id: entry._replace(actors={**entry.actors, group.id: group}, group_id=group.id)
        for entry, root_id in replies
        if (group := groups_by_root.get(root_id)) and find_readers(entry, [group])
    }


def _list_concerned(row: Tweet) -> tuple[int, ...]:
    if row.quote_user_id and quotes.is_open(row):
        return (*row.recipient_ids, row.quote_user_id)
    return (row.user_id,) if row.reposted_by_id else row.recipient_ids


def list_reply_uris(reply_ids: Collection[int]) -> list[str]:
    """Returns the ids for other servers of these public replies, which may be remote posts."""
    rows = tweets.get_tweets(reply_ids)
    remote_rows = [row for row in rows if row.uri]
    hidden_ids = accounts.find_hidden({row.user_id for row in remote_rows}).user_ids
    by_id = {id: tweet_uri(id) for id in _build_entries(rows)}
    by_id |= {row.id: row.uri for row in remote_rows if row.user_id not in hidden_ids}
    return [by_id[id] for id in reply_ids if id in by_id]


def has_ever_shared(profile: LocalProfile) -> bool:
    return profile.is_sharing or Key.objects.filter(user_id=profile.user.id).exists()


def find_entry(entry_id: int) -> SharedEntry | None:
    return get_entries([entry_id]).get(entry_id)


def find_author(tweet_id: int) -> LocalProfile | None:
    """Returns the author of a local tweet that may leave the site. A repost has none."""
    for row in tweets.get_tweets([tweet_id]):
        profiles = sharing.get_profiles([row.user_id])
        if not row.reposted_by_id and permissions.share_entry.allows(row, profiles):
            return profiles[row.user_id]
    return None


def _visibility_of(row: Tweet, profiles: Mapping[int, LocalProfile]) -> str:
    is_locked = row.reposted_by_id and profiles[row.reposted_by_id].user.locked
    return FOLLOWERS if is_locked or row.is_private_repost else row.visibility


def find_readers(entry: SharedEntry, actors: Collection[Actor]) -> list[Actor]:
    """Returns the actors who may read the entry now."""
    relations = accounts.find_relations([(actor.id, entry.sender_id) for actor in actors])
    hidden_ids = accounts.find_hidden([actor.id for actor in actors]).user_ids
    barred_ids = policies.find_barred_actors(actors)
    audience = audience_of(entry.tweet)
    if entry.tweet.reposted_by_id and entry.is_restricted:
        audience = Audience(includes_followers=True, recipient_ids=entry.actors)

    def may_read(actor: Actor) -> bool:
        relation = relations.get((actor.id, entry.sender_id), NO_RELATION)
        people = People(actor.id, relations={entry.sender_id: relation})
        return (
            actor.id not in hidden_ids
            and actor.id not in barred_ids
            and people.may_see(audience, author_id=entry.sender_id)
        )

    return [*filter(may_read, actors)]


def drop_lost_recipients(entry: SharedEntry) -> SharedEntry:
    """Stops addressing the remote recipients who may no longer read the entry."""
    if not entry.actors:
        return entry
    lost_ids = entry.actors.keys() - {
        actor.id for actor in find_readers(entry, entry.actors.values())
    }
    return entry._replace(
        usernames={id: name for id, name in entry.usernames.items() if id not in lost_ids}
    )


def find_inboxes_with_readers(entry: SharedEntry, inboxes: Collection[str]) -> set[str]:
    remaining_inboxes, after_id = set(inboxes), 0
    if recipients := [actor for actor in entry.actors.values() if actor.inbox in inboxes]:
        remaining_inboxes -= {reader.inbox for reader in find_readers(entry, recipients)}
    while remaining_inboxes and not entry.is_direct:
        follows = Follower.objects.filter(
            user_id=entry.sender_id, inbox__in=remaining_inboxes, actor_id__gt=after_id
        )
        batch = follows.select_related("actor").order_by("actor_id")[:_FOLLOWERS_PER_CHECK]
        if not (actors := [follow.actor for follow in batch]):
            break
        remaining_inboxes -= {reader.inbox for reader in find_readers(entry, actors)}
        after_id = actors[-1].id
    return set(inboxes) - remaining_inboxes
