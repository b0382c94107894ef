"""The demo's link previews. They are prepared rows, so the demo requests nothing."""

from collections.abc import Callable, Sequence
from functools import partial
from typing import NamedTuple
from urllib.parse import urlsplit

from PIL import Image

from common.ids import new_id
from grpc_services import link_previews
from media.models import LINK, NOBODY, LinkPreview, LinkUse, Media
from media.selectors import attachment_of, show_preview
from tweets.models import Tweet
from upkeep.seeding.demo_pictures import encode
from upkeep.seeding.drawings import landscape


class _Page(NamedTuple):
    url: str
    title: str
    description: str
    draw: Callable[[], Image.Image] | None = None


# By the first words of their tweet.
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


class Prepared(NamedTuple):
    """Unsaved rows, and files by key."""

    uses: list[LinkUse]
    pictures: list[Media]
    contents: dict[str, bytes]


def attach(tweets: Sequence[Tweet]) -> Prepared:
    """Gives the unsaved tweets their links and copies."""
    prepared = Prepared([], [], {})
    for words, page in _PAGES.items():
        tweet = next(one for one in tweets if one.content.startswith(words))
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
        picture = None
        if page.draw:
            row = Media(id=new_id(), user_id=NOBODY, purpose=LINK)
            prepared.contents.update(encode(page.draw(), row))
            prepared.pictures.append(row)
            preview.picture_id, picture = row.id, attachment_of(row)
        use = LinkUse(id=tweet.id, url=page.url, preview=preview, user_id=tweet.user_id)
        prepared.uses.append(use)
        tweet.content += f" {page.url}"
        tweet.link_preview = link_previews.dump(show_preview(use, picture))
    return prepared


def save(prepared: Prepared) -> None:
    """Also deletes the rows of an interrupted run, whose files its journal has deleted."""
    left = LinkPreview.objects.filter(url__in=[page.url for page in _PAGES.values()], key=None)
    LinkUse.objects.filter(preview__in=left).delete()
    Media.objects.filter(id__in=left.values("picture_id")).delete()
    left.delete()
    Media.objects.bulk_create(prepared.pictures)
    for use in prepared.uses:
        use.preview.save()
        use.save(force_insert=True)
