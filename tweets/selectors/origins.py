"""Finds the tweets on this site that correspond to the keys in an archive."""

from collections.abc import Collection

from common.ids import parse_id
from grpc_services.clients import media
from grpc_services.clients.imports import KnownTweet
from tweets.models import Origin, Tweet


def find_known(keys: Collection[str], *, user_id: int) -> dict[str, int]:
    """Maps archive keys to the ids of tweets that the user has already imported or posted here."""
    origins = Origin.objects.filter(user_id=user_id)
    # This site's own exports use a tweet's id as its key, even if the tweet was imported.
    ids = list(filter(None, map(parse_id, keys)))
    tweet_rows = Tweet.objects.tweets().filter(id__in=ids).values_list("id", "user_id")
    origin_rows = Origin.objects.filter(id__in=ids).values_list("id", "user_id")
    ids_by_key = {str(id): id for id, author in (*tweet_rows, *origin_rows) if author == user_id}
    aliases = origins.filter(alias__in=keys, alias__isnull=False).values_list("alias", "id")
    ids_by_key |= {str(alias): id for alias, id in aliases}
    return ids_by_key | dict(origins.filter(key__in=keys).values_list("key", "id"))


def describe_known(ids_by_key: dict[str, int]) -> list[KnownTweet]:
    """Builds a `KnownTweet` for each result of `find_known`, except for deleted tweets."""
    columns = ("media", "imported", "edited_at", "visibility")
    tweets = Tweet.objects.only(*columns).in_bulk(ids_by_key.values())
    repairable_keys = find_repairable(tweets.values())
    return [
        KnownTweet(
            key=key,
            id=id,
            media_ids=tuple(attachment.id for attachment in media.load(tweets[id].media)),
            is_repairable=repairable_keys.get(id) == key,
            visibility=tweets[id].visibility,
        )
        for key, id in ids_by_key.items()
        if id in tweets
    ]


def find_repairable(tweets: Collection[Tweet]) -> dict[int, str]:
    """Returns the keys, by id, of the imported tweets that their author has not edited."""
    ids = [tweet.id for tweet in tweets if tweet.imported and not tweet.edited_at]
    return dict(Origin.objects.filter(id__in=ids).values_list("id", "key"))


def find_first_keys(tweet_ids: Collection[int], *, user_id: int) -> dict[int, str]:
    """Maps the ids of the user's imported tweets to their keys in the original archive."""
    origins = Origin.objects.filter(id__in=tweet_ids).values_list("id", "user_id", "key", "alias")
    return {id: alias or key for id, author_id, key, alias in origins if author_id == user_id}


def find_untagged(imported_ids: Collection[int]) -> set[int]:
    """Returns the ids of the imported tweets that are excluded from hashtag timelines."""
    origins = Origin.objects.filter(id__in=imported_ids, was_recent=True)
    return set(origins.values_list("id", flat=True))
