"""The requests for one link preview: its page, and then its oEmbed and its images as needed."""

import logging
import time
from collections.abc import Generator, Iterator, Mapping
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from pathlib import Path
from urllib.parse import quote, unquote, urldefrag, urljoin, urlsplit

from django.conf import settings
from django.utils import timezone

from common.ids import new_id
from common.limits import media
from common.outgoing import client as outgoing
from grpc_services.clients import enforcement
from media import processing
from media.models import LINK_PURPOSE, NO_OWNER, LinkPreview, Media, State
from media.processing.pages.texts import choose_title
from media.services.bans import without_banned
from media.services.link_gates import is_gate
from media.services.storing import in_progress, store

log = logging.getLogger(__name__)

MAX_PAGE_BYTES = 2 * media.MEGABYTE  # the rest is not read
MAX_IMAGE_BYTES = 8 * media.MEGABYTE
MAX_OEMBED_BYTES = 100_000
MAX_SECONDS = 60  # no request begins after this time, so that the fetch ends within its lease
_MAX_URL_LENGTH = 2000  # limits a redirect's target, because each tweet stores a copy of it

_LINK_SIZE_LIMITS = {
    "text/html": MAX_PAGE_BYTES,
    "application/xhtml+xml": MAX_PAGE_BYTES,
    "image/*": MAX_IMAGE_BYTES,
}
# Some servers send images with a generic content type. The decoder detects the format from the
# content.
_IMAGE_SIZE_LIMITS = dict.fromkeys(
    ("image/*", "application/octet-stream", "binary/octet-stream"), MAX_IMAGE_BYTES
)
_OEMBED_SIZE_LIMITS = dict.fromkeys(
    ("application/json", "application/json+oembed", "text/json"), MAX_OEMBED_BYTES
)

# A fetch is a generator, which yields each download's future and is resumed when that is done.
type Steps[T] = Generator[Future[outgoing.Download], None, T]


class LinkReader:
    def __init__(self, client: outgoing.Client, preview: LinkPreview, folder: Path) -> None:
        self._client, self._preview, self._folder = client, preview, folder
        self._file = folder / "download"
        self._urls: list[str] = []  # the link and its redirects
        self._deadline = time.monotonic() + MAX_SECONDS

    def fill_preview(self) -> Steps[None]:
        """Fetches the link and fills in the preview. If only the images fail, it keeps the texts.

        Raises `Busy` or `Unavailable` for an outage of this site.
        """
        with self._suppress_remote_errors("page"):
            download, page = yield from self._follow()
            if page is None:
                self._set_image(download)
                # The preview opens the posted link, because it may redirect to a URL that expires.
                posted_url = urlsplit(self._urls[0])
                name = unquote(posted_url.path.rpartition("/")[2])
                self._set_texts(
                    choose_title([name]) or posted_url.hostname or "", url=self._urls[0]
                )
            elif is_gate(self._urls, page):
                raise outgoing.Failed("another page stands in for it, such as a log-in")
            else:
                yield from self._fill_from_page(page)

    def _follow(self) -> Steps[tuple[outgoing.Download, processing.Page | None]]:
        """Downloads the link, following HTTP redirects and meta refreshes.

        Returns the last download and its parsed page. The page is None if the download is an image.
        """
        url = self._preview.url
        while True:
            download = yield from self._download(
                url, _LINK_SIZE_LIMITS, max_redirects=outgoing.MAX_REDIRECTS - len(self._urls)
            )
            self._urls += download.urls
            url = self._urls[-1]
            if any(len(redirect) > _MAX_URL_LENGTH for redirect in self._urls[1:]):
                raise outgoing.Failed("it redirects to a URL that is too long")
            if without_banned(download.urls) != download.urls:
                raise outgoing.Failed("moderators have banned its preview")
            if download.media_type.startswith("image/"):
                return download, None

            page = processing.read_page(self._file, self._folder, charset=download.charset, url=url)
            target = urldefrag(self._resolve(page, page.refresh)).url if page.refresh else url
            opens_app = page.description and urlsplit(target).scheme not in ("http", "https")
            if target == url or opens_app:
                return download, page
            url = target

    def _fill_from_page(self, page: processing.Page) -> Steps[None]:
        oembed = None if page.title else (yield from self._read_oembed(page))
        title = oembed.title if oembed else page.title
        if not title:
            return
        self._set_texts(title, page.description, url=_find_landing_url(self._urls))

        yield from self._try_images(page, page.images)
        if self._preview.picture_id is None:
            oembed = oembed or (yield from self._read_oembed(page))
            untried_images = [image for image in oembed.images if image not in page.images]
            yield from self._try_images(page, untried_images)

    def _read_oembed(self, page: processing.Page) -> Steps[processing.Page]:
        """Returns the page's oEmbed data, which is empty if it is missing or fails."""
        if page.oembed:
            with self._suppress_remote_errors("oEmbed"):
                yield from self._download(self._resolve(page, page.oembed), _OEMBED_SIZE_LIMITS)
                return processing.read_oembed(self._file, self._folder, page=page)
        return processing.Page()

    def _try_images(self, page: processing.Page, images: list[str]) -> Steps[None]:
        for image in images:
            with self._suppress_remote_errors("picture"):
                download = yield from self._download(self._resolve(page, image), _IMAGE_SIZE_LIMITS)
                self._set_image(download)
                return

    def _set_texts(self, title: str, description: str = "", *, url: str) -> None:
        """Sets the preview's texts, and the URL that the preview opens."""
        preview = self._preview
        preview.title, preview.description = title, description
        preview.host = urlsplit(url).hostname or ""
        if url != self._urls[0]:
            preview.url = url

    def _set_image(self, download: outgoing.Download) -> None:
        if download.is_truncated:
            raise outgoing.Failed("it is too long")
        self._preview.picture_id = _store_image(self._file, self._folder, self._preview.user_id)

    def _resolve(self, page: processing.Page, reference: str) -> str:
        base = self._urls[-1]
        with suppress(ValueError):  # browsers ignore an invalid base, too
            base = urljoin(base, page.base)
        return urljoin(base, reference)

    def _download(
        self, url: str, max_bytes: Mapping[str, int], max_redirects: int = outgoing.MAX_REDIRECTS
    ) -> Steps[outgoing.Download]:
        if self._urls and time.monotonic() >= self._deadline:
            raise outgoing.Failed("the earlier requests took too long")
        site = quote(settings.SITE_URL or settings.SITE_NAME, safe=":/ ")
        user_agent = f"Mozilla/5.0 (compatible; Microblog link preview bot; +{site})"
        future = self._client.download(
            url, self._file, max_bytes=max_bytes, user_agent=user_agent, max_redirects=max_redirects
        )
        yield future
        return future.result()

    @contextmanager
    def _suppress_remote_errors(self, subject: str) -> Iterator[None]:
        """Suppresses a failure that is the linked site's fault, and logs it without the URL."""
        try:
            yield
        except (outgoing.Refused, outgoing.Failed, processing.Refused) as error:
            log.info("the %s for a preview of %s failed: %s", subject, self._preview.origin, error)
        except ValueError:
            log.info("the %s for a preview of %s has an invalid URL", subject, self._preview.origin)


def _find_landing_url(urls: list[str]) -> str:
    """Returns the first URL of the redirect chain from which the host does not change again.

    The preview opens this URL. An earlier host could redirect readers elsewhere than it did the
    fetcher, and a later URL may contain the fetcher's session id.
    """
    hosts = [(urlsplit(url).hostname or "").removeprefix("www.") for url in urls]
    return urls[max((n + 1 for n, host in enumerate(hosts) if host != hosts[-1]), default=0)]


def _store_image(source: Path, folder: Path, requester_id: int) -> int:
    result = processing.process(source, folder, purpose=LINK_PURPOSE)
    assert isinstance(result, processing.Processed)
    image = Media.objects.create(
        id=new_id(),
        user_id=NO_OWNER,
        purpose=LINK_PURPOSE,
        is_remote=bool(enforcement.find_remote_ids([requester_id])),
        state=State.PROCESSING,
        unused_since=timezone.now(),
    )
    in_progress(image).update(**store(image, result))
    return image.id
