"""Recognizes documents by their content. Nothing parses or converts them."""

import zipfile
from contextlib import suppress
from pathlib import Path

import chardet
import puremagic

from common.documents import CONTENT_TYPES

from .results import Refused, gettext_noop

_TEXT_EXTENSIONS = (".txt", ".csv", ".ics")
_TEXT_SAMPLE_BYTES = 16 * 1024
_OFFICE_EXTENSIONS = (
    *(".doc", ".xls", ".ppt", ".docm", ".xlsm", ".pptm"),
    *(".docx", ".xlsx", ".pptx", ".odt", ".ods", ".odp"),
)


def find_extension(source: Path, claimed_extension: str) -> str | None:
    """Returns the extension of an accepted document. The name's one decides only among texts."""
    if claimed_extension in _TEXT_EXTENSIONS and _is_text(source):
        return claimed_extension
    with suppress(puremagic.PureError, zipfile.BadZipFile, KeyError):
        extension = puremagic.from_file(source)
        if extension == ".docx":  # puremagic also says so of any ZIP that it cannot read
            with zipfile.ZipFile(source) as archive:
                archive.getinfo("[Content_Types].xml")
        if extension in CONTENT_TYPES and extension not in _TEXT_EXTENSIONS:
            return extension
    return None


def explain_refusal(claimed_extension: str) -> Refused:
    if claimed_extension in _OFFICE_EXTENSIONS:
        return Refused(
            gettext_noop(
                "has an old format, macros or a password, or is damaged; "
                "save it as PDF, DOCX, XLSX, PPTX, ODT, ODS or ODP"
            )
        )
    return Refused(
        gettext_noop(
            "must be a picture (JPEG, PNG, GIF, WebP, AVIF, HEIC, BMP), a video (MP4, MOV, WebM, "
            "MKV), a sound (MP3, M4A, AAC, WAV, Ogg, FLAC) or a document (PDF, DOCX, XLSX, PPTX, "
            "ODT, ODS, ODP, TXT, CSV, ICS)"
        )
    )


def _is_text(source: Path) -> bool:
    """Asks chardet, because puremagic refuses ordinary texts.

    It knows only three charsets, and takes a text that begins with "BMW" for a bitmap.
    """
    with source.open("rb") as file:
        return chardet.detect(file.read(_TEXT_SAMPLE_BYTES))["encoding"] is not None
