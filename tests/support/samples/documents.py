"""Generates the smallest files that have the structure of each type of document."""

import io
import zipfile

from PIL import Image

from common.documents import CONTENT_TYPES


def pdf() -> bytes:
    file = io.BytesIO()
    Image.new("L", (60, 80), "white").save(file, "PDF", creationDate=None, modDate=None)
    return file.getvalue()


def zipped(parts: dict[str, str | bytes]) -> bytes:
    file = io.BytesIO()
    with zipfile.ZipFile(file, "w") as archive:
        for name, content in parts.items():
            archive.writestr(zipfile.ZipInfo(name), content)
    return file.getvalue()


def office_file(main_type: str) -> bytes:
    part = f'<Override PartName="/main.xml" ContentType="{main_type}.main+xml"/>'
    return zipped({"[Content_Types].xml": f"<Types>{part}</Types>", "main.xml": "<a/>"})


PDF = pdf()
BY_EXTENSION = {
    ".pdf": PDF,
    **{name: office_file(CONTENT_TYPES[name]) for name in (".docx", ".xlsx", ".pptx")},
    **{
        name: zipped({"mimetype": CONTENT_TYPES[name], "content.xml": "<a/>"})
        for name in (".odt", ".ods", ".odp")
    },
    ".txt": "Present: Zoë, Jürgen\n".encode(),
    ".csv": "Name;Fee\r\nZoë;12,50\r\n".encode("cp1252"),
    ".ics": b"BEGIN:VCALENDAR\r\nVERSION:2.0\r\nEND:VCALENDAR\r\n",
}
WITH_MACROS = office_file("application/vnd.ms-word.document.macroEnabled")
HTML = b"<!DOCTYPE html><html><script>alert(1)</script></html>"
