"""The calls that enforce moderators' actions on tweets."""

from collections.abc import Collection

from grpc_services.clients import enforcement
from tweets import services

enforcement.allow_import.implement(services.allow_import)
enforcement.mark_sensitive.implement(services.mark_sensitive)
enforcement.remove_previews.implement(services.remove_previews)


@enforcement.remove_tweets.implement
def remove_tweets(tweet_ids: Collection[int], *, user_id: int | None = None) -> None:
    services.remove_for_moderator(tweet_ids, user_id=user_id)
