"""Chooses and fetches the custom emoji of posts and people: see `grpc_services.clients.emojis`."""

from collections.abc import Collection, Mapping

from django.conf import settings
from django.utils.crypto import salted_hmac

from federation.errors import Dropped, Postponed
from federation.models import Actor, Download, Job
from federation.protocol import uris
from federation.selectors import policies
from federation.services import lanes
from federation.services.fetching import Fetcher, Task
from grpc_services.clients import emojis

_LANE_NUMBER = 1  # so that emoji do not wait behind their host's videos


def choose(urls: Mapping[str, str], actor: Actor, *other_hosts: str) -> dict[str, str]:
    """Takes URLs by short code, and leaves out those that the site would not fetch.

    The rules for `other_hosts` apply to the actor, too.
    """
    if not urls or not settings.FEDERATION_MEDIA_GB:
        return {}
    own_hosts = {*actor.hosts, *other_hosts}
    hosts = {shortcode: uris.host_of(url) for shortcode, url in urls.items()}
    refused_hosts = {
        host
        for host, policy in policies.get_policies({*own_hosts, *hosts.values()}).items()
        if policy.rejects_media or not policy.may_talk
    }
    if refused_hosts & own_hosts:
        return {}
    return {code: url for code, url in urls.items() if hosts[code] not in refused_hosts}


def dump(urls: Mapping[str, str], actor: Actor) -> str:
    return emojis.dump({shortcode: _key_of(url, actor) for shortcode, url in urls.items()})


def queue(urls: Collection[str], actor: Actor) -> None:
    """A host's emoji share a lane, so no two workers fetch the same image."""
    if urls:
        row = Download(actor=actor, tweet_id=0, emoji_urls=[*urls])
        lanes.add(row, lanes.lane_of(Job.IMAGE, actor.host, _LANE_NUMBER))


def download(row: Download, fetcher: Fetcher) -> Task[None]:
    """Tries each missing image, so that one that has to wait does not hold up the others."""
    actor, must_wait = row.actor, False
    urls = {_key_of(url, actor): url for url in row.emoji_urls or ()}
    for key in sorted(urls.keys() - emojis.renew([*urls])):
        try:
            image = yield from _fetch(urls[key], fetcher)
        except Postponed:
            must_wait = True
            continue
        emojis.upload(image, key=key, host=actor.host)
        if not policies.accepts_media(actor.host):  # a new rule may have missed this upload
            emojis.evict([actor.host])
            raise Dropped("not_permitted")
    if must_wait:
        raise Postponed("an emoji is not available yet")
    row.delete()


def _fetch(url: str, fetcher: Fetcher) -> Task[bytes]:
    try:
        return (yield from fetcher.get_image(url, emojis.MAX_IMAGE_BYTES))
    except Dropped:
        return b""


def _key_of(url: str, actor: Actor) -> str:
    """Uses the site's secret, so that strangers cannot ask which emoji the site has received.

    The tag's `updated` is ignored: Akkoma always sends 1970, and Misskey may send the present time.
    """
    return salted_hmac("emojis", f"{actor.host} {url}", algorithm="sha256").hexdigest()[:32]
