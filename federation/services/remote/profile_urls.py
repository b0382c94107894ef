"""Reads the URL of a local user's profile as that user's id. Other servers pass on pasted URLs."""

from collections.abc import Iterable

from common.fediverse.ids import user_uri
from federation.protocol import uris
from federation.protocol.incoming import Activity
from federation.protocol.posts import Post
from grpc_services.clients import accounts


def resolve_target(activity: Activity) -> Activity:
    """Leaves the activity without a target if no user has the name."""
    if not uris.find_username(url := activity.post_uri):
        return activity
    return activity._replace(target_id=_find_ids([url]).get(url, 0), post_uri="")


def resolve_addressees(post: Post) -> Post:
    user_ids = _find_ids([*post.to, *post.cc, *dict(post.mentions)])
    if not user_ids:
        return post
    actor_uris = {url: user_uri(id) for url, id in user_ids.items()}
    return post._replace(
        to=[actor_uris.get(uri, uri) for uri in post.to],
        cc=[actor_uris.get(uri, uri) for uri in post.cc],
        mentions=[(actor_uris.get(uri, uri), handle) for uri, handle in post.mentions],
    )


def _find_ids(urls: Iterable[str]) -> dict[str, int]:
    """Makes no call unless one of the URLs is that of a profile."""
    names = {url: name for url in urls if (name := uris.find_username(url))}
    users = accounts.get_users_named({*names.values()}) if names else {}
    return {url: users[name].id for url, name in names.items() if name in users}
