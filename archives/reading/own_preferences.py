"""Reads the lists of people, notes, muted words and followed hashtags of our archives."""

from collections.abc import Iterator
from urllib.parse import urlsplit

from django.utils.translation import gettext as _
from django.utils.translation import gettext_noop

from archives.reading.json_records import SHAPE_ERRORS, Json, is_true, text_of
from archives.reading.records import MAX_LINES, ListEntry, Preference, Record, Unreadable, problem
from archives.reading.zips import Zip
from common.languages import format_number
from common.text.storable import storable
from common.times import parse_time

# These limits exceed those that the accounts service enforces. They only bound the size of an RPC.
_MAX_LENGTH = 500
_MAX_NOTE_LENGTH = 4000
_MAX_CONTEXTS = 10


def read(zip: Zip, folder: str, manifest: Json) -> Iterator[Record]:
    record_count = 0
    for kind in ("muted_words", "hashtags", "lists", "notes"):
        for where, entry in zip.read_objects(rf"{kind}\.jsonl", folder):
            try:
                records = list(_read_line(kind, where, entry, manifest))
            except SHAPE_ERRORS:
                records = [
                    problem(
                        where, "", gettext_noop("a field of this line is missing or unreadable")
                    )
                ]
            record_count += len(records)
            if record_count > MAX_LINES:
                raise Unreadable(
                    _("must have at most %(limit)s words, notes and members of lists")
                    % {"limit": format_number(MAX_LINES)}
                )
            yield from records


def _read_line(kind: str, where: str, entry: Json, manifest: Json) -> Iterator[Record]:
    if kind == "hashtags":
        yield Preference(where=where, kind=kind, text=_text(entry["tag"]))
    elif kind == "muted_words":
        yield Preference(
            where=where,
            kind=kind,
            text=_text(entry["phrase"]),
            whole_word=is_true(entry["whole_word"]),
            contexts=tuple(map(_text, entry["contexts"][:_MAX_CONTEXTS])),
            action=_text(entry["action"]),
            until=parse_time(entry["until"]) if entry.get("until") else None,
        )
    elif kind == "notes":
        note = storable(entry["text"])[:_MAX_NOTE_LENGTH]
        yield ListEntry(where=where, kind="notes", note=note, **_read_person(entry, manifest))
    else:
        list_name = _text(entry["name"])
        yield Preference(where=where, kind=kind, text=list_name)
        for member in entry["members"]:
            person = _read_person(member, manifest)
            yield ListEntry(where=where, kind="members", list_name=list_name, **person)


def _read_person(entry: Json, manifest: Json) -> Json:
    """Returns fields of `ListEntry`. A name without a host belongs to the exporting site."""
    text = _text(entry["username"]).lower()
    name, _at, host = text.partition("@")
    server = urlsplit(f"//{host or _text(manifest['host'])}")
    port = f":{server.port}" if server.port else ""
    return {"text": text, "name": name, "host": server.hostname or "", "port": port}


def _text(value: object) -> str:
    return storable(text_of(value)).strip()[:_MAX_LENGTH]
