"""Brings the catalogues up to date with the sources, and compiles them."""

from collections.abc import Iterable, Iterator
from pathlib import Path

from babel.messages import Catalog, Message
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po, write_po

from deploy.translations import sources

_HEADER_COMMENT = "# docs/translating.md explains this file, and has the glossary."


def list_catalogues() -> list[Path]:
    return sorted(sources.LOCALE_DIR.glob("*/LC_MESSAGES/*.po"))


def read(path: Path) -> Catalog:
    with path.open("rb") as file:
        return read_po(file, abort_invalid=True)


def update(new_locales: Iterable[str] = ()) -> Iterator[str]:
    """Writes all `.pot`, `.po` and `.mo` files. Yields a report of each catalogue's gaps."""
    locales = sorted({*new_locales, *(path.parts[-3] for path in list_catalogues())})
    for domain in sources.DOMAINS:
        template = sources.extract_texts(domain)
        _merge(template, sources.LOCALE_DIR / f"{domain}.pot", locale=None)
        for locale in locales:
            path = sources.LOCALE_DIR / locale / "LC_MESSAGES" / f"{domain}.po"
            catalogue = _merge(template, path, locale=locale)
            with path.with_suffix(".mo").open("wb") as file:
                write_mo(file, without_gaps(catalogue))
            yield _describe_gaps(path, catalogue)


def list_forms(text: str | Iterable[str] | None) -> list[str]:
    """Returns the plural forms of a source or a translation, or its only form."""
    return [text or ""] if isinstance(text, str | None) else list(text)


def is_translated(message: Message) -> bool:
    return all(list_forms(message.string)) and not message.fuzzy


def without_gaps(catalogue: Catalog) -> Catalog:
    complete = Catalog(fuzzy=False)
    complete.mime_headers = catalogue.mime_headers
    for message in catalogue:
        if message.id and is_translated(message):
            complete.add(message.id, message.string, context=message.context)
    return complete


def _merge(template: Catalog, path: Path, *, locale: str | None) -> Catalog:
    """Keeps the file's translations, comments and dates, so that a second run changes nothing."""
    catalogue = read(path) if path.exists() else _create(locale)
    catalogue.update(template, no_fuzzy_matching=True, update_creation_date=False)
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("wb") as file:
        write_po(file, catalogue, width=100, ignore_obsolete=True, include_lineno=False)
    return catalogue


def _create(locale: str | None) -> Catalog:
    catalogue = Catalog(
        locale=locale,
        header_comment=_HEADER_COMMENT,
        project="Microblog",
        fuzzy=False,
    )
    catalogue.version = catalogue.msgid_bugs_address = ""
    catalogue.last_translator = catalogue.language_team = ""
    catalogue.revision_date = catalogue.creation_date
    return catalogue


def _describe_gaps(path: Path, catalogue: Catalog) -> str:
    gaps = [message for message in catalogue if message.id and not is_translated(message)]
    summary = f"{path.relative_to(sources.ROOT)}: {len(gaps)} of {len(catalogue)} texts are missing"
    examples = (
        f"  {list_forms(gap.id)[0][:90]!r}" + (f" (msgctxt {gap.context!r})" if gap.context else "")
        for gap in gaps[:10]
    )
    return "\n".join([summary, *examples, *(["  ..."] if len(gaps) > 10 else [])])
