"""The ids under which other servers know our users and tweets. Pages and apps link to them."""

from django.conf import settings

MEDIA_TYPE = "application/activity+json"
MEDIA_TYPES = (MEDIA_TYPE, "application/ld+json")


def user_uri(user_id: int | str) -> str:
    return f"{settings.SITE_URL}/ap/users/{user_id}"


def tweet_uri(tweet_id: int | str) -> str:
    return f"{settings.SITE_URL}/ap/tweets/{tweet_id}"
