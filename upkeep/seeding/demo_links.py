"""The demo's link previews. They are hard-coded, so seeding does not fetch any page."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import urlsplit

from PIL import Image

from common.ids import new_id
from grpc_services.domain import link_previews
from media.models import LINK_PURPOSE, NO_OWNER, LinkPreview, LinkUse, Media
from media.selectors import attachment_of, build_preview
from tweets.models import Tweet
from upkeep.seeding.demo_images import encode
from upkeep.seeding.drawings import landscape


class _Page(NamedTuple):
    url: str
    title: str
    description: str
    draw: Callable[[], Image.Image] | None = None


# The keys are the first words of each link's tweet.
_PAGES = {
    "Timetables are poetry": _Page(
        "https://rail.example.com/night-trains",
        "Twelve night trains that are worth the detour",
        "From the Alps to the Baltic: where they stop, and which side has the view.",
        partial(landscape, "dusk", "lake", "train", size=(640, 336)),
    ),
    "If you feed them, clean the feeder": _Page(
        "https://birds.example.org/feeders",
        "How to keep a feeder clean",
        "Hot water once a week protects the finches in your garden.",
        partial(landscape, "day", "birds", size=(300, 300)),
    ),
    "Every retry without an idempotency key": _Page(
        "https://notes.example.net/retries",
        "Retries that do no harm",
        "A request can succeed although its response is lost. Here is how to repeat it safely.",
    ),
}


class PreparedLinks(NamedTuple):
    """Unsaved rows, and files by key."""

    uses: list[LinkUse]
    images: list[Media]
    contents: dict[str, bytes]


def attach(tweets: Sequence[Tweet]) -> PreparedLinks:
    """Gives the unsaved tweets their links and link previews."""
    links = PreparedLinks([], [], {})
    for words, page in _PAGES.items():
        tweet = next(tweet for tweet in tweets if tweet.content.startswith(words))
        host = urlsplit(page.url).netloc
        preview = LinkPreview(
            url=page.url,
            origin=host,
            user_id=tweet.user_id,
            asked_at=tweet.created_at,
            host=host,
            title=page.title,
            description=page.description,
        )
        image = None
        if page.draw:
            row = Media(id=new_id(), user_id=NO_OWNER, purpose=LINK_PURPOSE)
            links.contents.update(encode(page.draw(), row))
            links.images.append(row)
            preview.picture_id, image = row.id, attachment_of(row)
        use = LinkUse(id=tweet.id, url=page.url, preview=preview, user_id=tweet.user_id)
        links.uses.append(use)
        tweet.content += f" {page.url}"
        tweet.link_preview = link_previews.dump(build_preview(use, image))
    return links


def save(links: PreparedLinks) -> None:
    """Saves the rows. First deletes an interrupted run's rows, whose files the journal deletes."""
    leftovers = LinkPreview.objects.filter(url__in=[page.url for page in _PAGES.values()], key=None)
    LinkUse.objects.filter(preview__in=leftovers).delete()
    Media.objects.filter(id__in=leftovers.values("picture_id")).delete()
    leftovers.delete()
    Media.objects.bulk_create(links.images)
    for use in links.uses:
        use.preview.save()
        use.save(force_insert=True)
