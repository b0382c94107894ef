"""Writes the ZIP as a stream. Memory holds two pages of rows, and the names of the entries."""

import logging
from collections import defaultdict
from collections.abc import Iterator, Sequence
from functools import cached_property
from io import SEEK_END
from pathlib import Path
from typing import IO, Any, NamedTuple
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

import orjson
from django.conf import settings
from django.utils import timezone
from jinja2 import ChainableUndefined, Environment, FileSystemLoader

from archives import files
from archives.writing import tables
from archives.writing.sections import Section, list_sections
from common.errors import no_such
from common.limits.media import MEGABYTE
from common.storage.stored_files import open_seekable
from common.text.spreadsheets import format_lines
from common.times import format_time, parse_time
from grpc_services.clients import accounts, own_data
from grpc_services.clients.own_data import Row
from grpc_services.domain.constants import PROFILE_TEXTS

log = logging.getLogger(__name__)

_TEMPLATE_DIR = Path(__file__).with_name("pages")
_jinja = Environment(
    loader=FileSystemLoader(_TEMPLATE_DIR),
    autoescape=True,
    undefined=ChainableUndefined,
    trim_blocks=True,
    lstrip_blocks=True,
)
_jinja.filters["day"] = lambda moment: f"{parse_time(moment):%-d %b %Y}"
_jinja.filters["time"] = lambda moment: f"{parse_time(moment):%-d %B %Y, %H:%M} UTC"


class _Page(NamedTuple):
    """An HTML page that has been written, as index.html lists it."""

    size: int
    begins_at: str | None


def count_rows(user_id: int) -> Iterator[int]:
    """Yields the number of rows that each section of the user's archive will have."""
    for section in list_sections():
        yield own_data.count(section.service, section.name, user_id=user_id)


class Archive:
    def __init__(self, user_id: int, stream: files.ChunkWriter | IO[bytes]) -> None:
        self._user_id, self._now = user_id, timezone.now()
        self._zip = ZipFile(stream, "w")
        self._written: dict[str, list[_Page]] = defaultdict(list)

    def write(self) -> Iterator[int]:
        """Writes the archive. After each short step, yields the number of rows that it wrote."""
        with self._zip:
            profile = self._write_profile()
            for section in list_sections():
                yield from self._write_section(section)
            self._add("pages/style.css", (_TEMPLATE_DIR / "style.css").read_bytes())
            self._add_page(
                "index.html",
                "index.html",
                profile=profile,
                profile_texts=PROFILE_TEXTS,
                parts=list_sections(),
                written=self._written,
                tables=tables.TABLES,
                now=format_time(self._now),
            )

    def _write_profile(self) -> Row:
        profiles = own_data.get_page("accounts", "profile", user_id=self._user_id).items
        if not profiles:
            raise no_such("account")
        manifest = {
            "format": "microblog-archive",
            "version": 1,
            "host": tables.site_host(),
            "url": tables.site_url(),
            "members_only": settings.MEMBERS_ONLY,
            "user_id": str(self._user_id),
            "username": profiles[0]["username"],
            "created_at": format_time(self._now),
        }
        self._add("manifest.json", orjson.dumps(manifest, option=orjson.OPT_INDENT_2))
        self._add("profile.json", orjson.dumps(profiles[0], option=orjson.OPT_INDENT_2))
        return profiles[0]

    def _write_section(self, section: Section) -> Iterator[int]:
        """Writes a section's HTML pages, JSON lines and CSV file.

        Only one entry of a ZIP can be open at a time, so the JSON lines and the CSV are collected
        in temporary files first.
        """
        table = tables.TABLES.get(section.name)
        with files.temporary_file() as lines, files.temporary_file() as csv:
            if table and table.titles:
                csv.write(format_lines([table.titles]))
            for rows, has_more in self._iter_pages(section):
                if section.name == "media":
                    yield from self._copy_media(rows)
                else:
                    if section.name == "received_messages":
                        yield from self._copy_attachments(rows)
                    yield len(rows)
                if rows:
                    self._write_page(section, rows, has_more=has_more)
                lines.writelines(orjson.dumps(row) + b"\n" for row in rows)
                if table:
                    csv.writelines(format_lines(table.lines_of(row)) for row in rows)
            yield from self._copy(f"{section.name}.jsonl", lines)
            if table:
                yield from self._copy(table.file_name, csv)

    def _iter_pages(self, section: Section) -> Iterator[tuple[Sequence[Row], bool]]:
        """Yields each page of the section's rows, and whether more rows follow.

        A page is held back until that is known. To keep the job's steps short, it yields after
        every RPC, with no rows if none are ready.
        """
        cursor: int | None = 0
        pending_rows: Sequence[Row] = ()
        while cursor is not None:
            page = own_data.get_page(
                section.service, section.name, user_id=self._user_id, after_id=cursor
            )
            cursor = page.next
            yield pending_rows if page.items else (), True
            pending_rows = page.items or pending_rows
        yield pending_rows, False

    def _write_page(self, section: Section, rows: Sequence[Row], *, has_more: bool) -> None:
        pages = self._written[section.name]
        pages.append(_Page(len(rows), rows[0].get("created_at")))
        name = f"pages/{section.name}-{len(pages)}.html"
        self._add_page(
            name, "part.html", part=section, rows=rows, number=len(pages), has_more=has_more
        )

    def _copy_media(self, rows: Sequence[Row]) -> Iterator[int]:
        for row in rows:
            yield from self._copy_file(row, row.pop("key"))
            yield 1

    def _copy_attachments(self, messages: Sequence[Row]) -> Iterator[int]:
        """Copies received attachments. Other users own them, so the `media` section lacks them."""
        attachments = [attachment for message in messages for attachment in message["media"]]
        keys = own_data.find_file_keys(attachments)
        for attachment in attachments:
            if key := keys.get(attachment["id"]):
                yield from self._copy_file(attachment, key)
            else:
                attachment["missing"] = True

    def _copy_file(self, attachment: Row, key: str) -> Iterator[int]:
        try:
            with open_seekable(key) as file:
                yield from self._copy(attachment["path"], file, level=0)  # it is compressed already
        except FileNotFoundError:  # it was deleted meanwhile
            log.warning("an export lacks the file of picture %s", attachment["id"])
            attachment["missing"] = True

    def _add_page(self, name: str, template: str, **context: Any) -> None:
        context |= {"site": self._site_name, "url": tables.site_url()}
        self._add(name, _jinja.get_template(template).render(context).encode())

    @cached_property
    def _site_name(self) -> str:
        return accounts.get_site_name_and_icon()[0]

    def _add(self, name: str, content: bytes) -> None:
        self._zip.writestr(self._make_zip_info(name), content)

    def _copy(self, name: str, file: IO[bytes], level: int | None = None) -> Iterator[int]:
        info = self._make_zip_info(name)
        info.file_size = file.seek(0, SEEK_END)  # decides whether it needs ZIP64
        info.compress_level = level
        file.seek(0)
        with self._zip.open(info, "w") as entry:
            while block := file.read(MEGABYTE):
                entry.write(block)
                yield 0

    def _make_zip_info(self, name: str) -> ZipInfo:
        """Returns the metadata for a new entry.

        All entries use Deflate, because some unzip tools refuse an uncompressed entry whose size
        comes after its data, as it does in a streamed ZIP.
        """
        info = ZipInfo(name, self._now.timetuple()[:6])
        info.compress_type = ZIP_DEFLATED
        return info
