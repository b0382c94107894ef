"""Maintains the `TweetTag` rows, which index tweets by hashtag."""

from collections.abc import Collection, Mapping

from tweets.models import Tweet, TweetTag
from tweets.selectors.origins import find_untagged


def replace_tags(tags: Mapping[int, Collection[str]]) -> set[str]:
    """Replaces the stored hashtags of tweets. `tags` maps each tweet's id to its new hashtags.

    The caller has locked the tweets. Returns the hashtags that were added or removed.
    """
    rows = TweetTag.objects.filter(tweet_id__in=tags)
    stored_uses = {(row.tag, row.tweet_id): row.id for row in rows}
    expected_uses = {(tag, tweet_id) for tweet_id, names in tags.items() for tag in names}
    rows.filter(id__in=[id for use, id in stored_uses.items() if use not in expected_uses]).delete()
    new_uses = expected_uses - stored_uses.keys()
    tweets = Tweet.objects.filter(id__in={tweet_id for _, tweet_id in new_uses})
    facts = list(tweets.values_list("id", "imported", "url"))
    imported_ids = {id for id, imported, _ in facts if imported}
    remote_ids = {id for id, _, url in facts if url}
    untagged_ids = find_untagged(imported_ids)
    TweetTag.objects.bulk_create(
        TweetTag(tag=tag, tweet_id=id, imported=id in imported_ids, is_remote=id in remote_ids)
        for tag, id in new_uses
        if id not in untagged_ids
    )
    return {tag for tag, _ in expected_uses ^ stored_uses.keys()}
