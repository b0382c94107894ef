"""Reads profiles, avatars and edited posts in the background, so that no activity has to wait."""

from common.errors import Invalid, TooMany
from federation.errors import Dropped, Missing
from federation.models import Actor, Job, Refresh
from federation.protocol.posts import read_post
from federation.selectors import policies
from federation.services.fetching import Fetcher, Task
from federation.services.remote import actors, looking_up, posts, redirects, restricting
from federation.services.runner import Work
from grpc_services.clients import accounts, remote_people


def refresh(row: Refresh, fetcher: Fetcher) -> Task[None]:
    actor = row.actor
    if row.post_uri:
        yield from _refresh_post(row.post_uri, actor, fetcher)
    elif row.subject != Refresh.Subject.AVATAR:
        expects_deletion = row.subject == Refresh.Subject.DELETION
        try:
            yield from actors.refresh(actor, fetcher, expects_deletion=expects_deletion)
        except Missing:
            # A server that was set up anew has the same handles under new ids.
            if actor.handle and Actor.objects.filter(id=actor.id).exists():
                yield from looking_up.look_up_handle(actor.handle, fetcher)
            raise
        yield from redirects.update_notice(actor, fetcher)
    else:
        url = restricting.choose_avatar(actor, policies.get_policies(actor.hosts))
        if url != actor.stored_avatar_url:
            yield from _store_avatar(actor, url, fetcher)
            return  # the row is handled again, because the profile may have changed meanwhile
    row.delete()


def _refresh_post(uri: str, author: Actor, fetcher: Fetcher) -> Task[None]:
    if posts.find_unrestricted(uri):
        post = read_post((yield from fetcher.get_document(uri)))
        if post.author_uri == author.uri:
            yield from posts.store(post, author, fetcher, is_wanted=False)


def _store_avatar(actor: Actor, url: str, fetcher: Fetcher) -> Task[None]:
    if accounts.find_hidden([actor.id]).user_ids:
        raise Dropped("not_permitted")
    try:
        remote_people.set_avatar(
            (yield from fetcher.get_image(url)) if url else b"", user_id=actor.id
        )
    except Dropped, Invalid, TooMany:
        remote_people.set_avatar(b"", user_id=actor.id)
    Actor.objects.filter(id=actor.id).update(stored_avatar_url=url)


# Each lane may hold an avatar of 8 MB in memory.
WORK = Work(job=Job.REFRESH, model=Refresh, handle=refresh, max_lanes=16, max_retries=8)
