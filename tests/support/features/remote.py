"""Stores remote people and their posts by federation's calls, without a peer."""

from collections.abc import Iterable
from typing import Any
from uuid import uuid4

from django.utils import timezone

from accounts.models import User
from common.ids import new_id
from common.times import to_ms
from grpc_services.clients import remote_people, remote_tweets
from grpc_services.clients.remote_people import RemoteProfile
from grpc_services.clients.remote_tweets import RemoteMention, RemotePost
from tweets.models import Tweet


def make_remote_user(
    handle: str = "dora@far.example", *, locked: bool = False, is_indexable: bool = False
) -> User:
    id, (name, host) = new_id(), handle.split("@")
    profile = RemoteProfile(
        f"https://{host}/@{name}",
        name.title()[:50],
        "",
        (),
        locked,
        bot=False,
        hides_from_search=not is_indexable,
    )
    remote_people.save_user(profile, user_id=id, handle=handle)
    return User.objects.get(id=id)


def make_remote_tweet(
    user: User, text: str = "hello", *, to: Iterable[User] = (), **fields: Any
) -> Tweet:
    """Stores a post that mentions the users in `to`. `fields` are those of `RemotePost`."""
    url = f"{user.url}/{uuid4().hex}"
    mentions = tuple(RemoteMention(reader.id) for reader in to)
    post = RemotePost(
        user.id, url, url, text, "public", to_ms(timezone.now()), mentions=mentions, is_wanted=True
    )
    return Tweet.objects.get(id=remote_tweets.save_tweet(post._replace(**fields)))
