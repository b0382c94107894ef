"""Finds the tweets that the keys of an archive name."""

from collections.abc import Collection

from common.ids import parse_id
from grpc_services.clients import media
from grpc_services.clients.imports import KnownTweet
from tweets.models import Origin, Tweet


def find_known(keys: Collection[str], *, user_id: int) -> dict[str, int]:
    """The ids, by key, of the tweets that the user has imported, or has exported from here."""
    origins = Origin.objects.filter(user_id=user_id)
    # An export names a tweet by its id here, even an imported one.
    ids = list(filter(None, map(parse_id, keys)))
    existing = Tweet.objects.tweets().filter(id__in=ids).values_list("id", "user_id")
    recorded = Origin.objects.filter(id__in=ids).values_list("id", "user_id")
    known = {str(id): id for id, author in (*existing, *recorded) if author == user_id}
    aliases = origins.filter(alias__in=keys, alias__isnull=False).values_list("alias", "id")
    known |= {str(alias): id for alias, id in aliases}
    return known | dict(origins.filter(key__in=keys).values_list("key", "id"))


def describe_known(known: dict[str, int]) -> list[KnownTweet]:
    """Takes the result of `find_known`. Deleted tweets are left out."""
    tweets = Tweet.objects.only("media", "imported", "edited_at").in_bulk(known.values())
    keys = find_repairable(tweets.values())
    return [
        KnownTweet(key, id, [one.id for one in media.load(tweets[id].media)], keys.get(id) == key)
        for key, id in known.items()
        if id in tweets
    ]


def find_repairable(tweets: Collection[Tweet]) -> dict[int, str]:
    """The keys, by id, of the imported ones that their author has not edited."""
    ids = [tweet.id for tweet in tweets if tweet.imported and not tweet.edited_at]
    return dict(Origin.objects.filter(id__in=ids).values_list("id", "key"))


def find_first_keys(tweets: Collection[Tweet]) -> dict[int, str]:
    """The key, by id, that each imported one had in the first archive that held it."""
    origins = Origin.objects.filter(id__in=[tweet.id for tweet in tweets if tweet.imported])
    return {id: alias or key for id, key, alias in origins.values_list("id", "key", "alias")}


def find_untagged(imported_ids: Collection[int]) -> set[int]:
    """Those that stay off the pages of their hashtags."""
    origins = Origin.objects.filter(id__in=imported_ids, was_recent=True)
    return set(origins.values_list("id", flat=True))
