"""The rows of hashtags."""

from collections.abc import Collection, Mapping

from tweets.models import Tweet, TweetTag
from tweets.selectors.origins import find_untagged


def replace_tags(tags: Mapping[int, Collection[str]]) -> set[str]:
    """Stores the hashtags of tweets, by id, in place of their former ones.

    The caller has locked the tweets. Returns the hashtags that were added or removed.
    """
    rows = TweetTag.objects.filter(tweet_id__in=tags)
    stored = {(row.tag, row.tweet_id): row.id for row in rows}
    wanted = {(tag, tweet_id) for tweet_id, names in tags.items() for tag in names}
    rows.filter(id__in=[id for use, id in stored.items() if use not in wanted]).delete()
    added = wanted - stored.keys()
    tagged = Tweet.objects.filter(id__in={tweet_id for _, tweet_id in added})
    imported = set(tagged.filter(imported=True).values_list("id", flat=True))
    untagged = find_untagged(imported)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=id, imported=id in imported)
        for tag, id in added
        if id not in untagged
    )
    return {tag for tag, _ in wanted ^ stored.keys()}
