"""The attachments of a remote post. Each is a link at the end of its text, or one of its media."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Literal

import orjson

from common.ids import new_id
from common.limits.media import MAX_PER_TWEET
from grpc_services.clients import media
from grpc_services.clients.media import Attachment
from grpc_services.clients.remote_images import Outcome, WantedImage
from grpc_services.clients.remote_tweets import MAX_CONTENT_LENGTH, MAX_FILES, RemotePost


@dataclass(frozen=True, kw_only=True)
class File:
    url: str
    alt: str = ""
    is_image: bool = False
    state: Literal[Outcome, "new", "evicted"] = "new"
    key: int = 0  # see `WantedImage`
    media_id: int = 0  # set while it is stored
    is_listed: bool = True  # a banned file is remembered after an edit has dropped it


def dump(files: Sequence[File]) -> str:
    return orjson.dumps(files).decode() if files else ""


def load(stored: str) -> list[File]:
    return [File(**values) for values in orjson.loads(stored or "[]")]


def list_files(post: RemotePost) -> list[File]:
    return list({file.url: File(**file._asdict(), key=new_id()) for file in post.files}.values())


def merge(
    new_files: Sequence[File], old_files: Sequence[File], copies: Iterable[Attachment]
) -> list[File]:
    """Returns the files after an edit. Those whose URL is unchanged keep their state."""
    old_by_url = {file.url: file for file in old_files}
    kinds = {copy.id: copy.kind for copy in copies}
    images = _choose_images(new_files)

    def carry_over(file: File) -> File:
        old_file = old_by_url.pop(file.url, file)
        if old_file.media_id and (file not in images or old_file.media_id not in kinds):
            return file
        if old_file.media_id and kinds[old_file.media_id] != "image" and len(images) > 1:
            return replace(file, state="animated")
        return replace(old_file, alt=file.alt, is_image=file.is_image, is_listed=True)

    files = list(map(carry_over, new_files))
    banned_urls = [url for url, file in old_by_url.items() if file.state == "banned"]
    return files + [
        File(url=url, state="banned", is_listed=False) for url in banned_urls[:MAX_FILES]
    ]


def list_wanted(files: Sequence[File]) -> list[WantedImage]:
    images = _choose_images(files)
    is_alone = len(images) == 1
    return [
        WantedImage(file.key, file.url, may_be_animated=is_alone)
        for file in images
        if file.state == "new" or (file.state == "animated" and is_alone)
    ]


def _choose_images(files: Sequence[File]) -> list[File]:
    return [file for file in files if file.is_image][:MAX_PER_TWEET]


def format_links(files: Sequence[File], post_url: str) -> str:
    """Returns one link a line. If all would take up half the post, its own URL replaces them.

    The result is longest while all files are new, so the text above never needs another cut.
    """
    links = "\n".join(file.url for file in files if file.state not in ("stored", "banned"))
    full_length = len("\n".join(file.url for file in files if file.is_listed))
    return post_url if links and full_length > MAX_CONTENT_LENGTH // 2 else links


def replace_links(
    content: str, old_files: Sequence[File], new_files: Sequence[File], post_url: str
) -> str:
    text = content.removesuffix(format_links(old_files, post_url)).removesuffix("\n")
    return "\n".join(filter(None, (text, format_links(new_files, post_url))))


def dump_media(files: Sequence[File], copies: Iterable[Attachment]) -> str:
    """Returns the column `Tweet.media`, with the order and the alt texts of the files."""
    by_id = {copy.id: copy for copy in copies}
    return media.dump(
        [replace(by_id[file.media_id], alt=file.alt) for file in files if file.media_id in by_id]
    )
