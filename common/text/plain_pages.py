"""Renders site pages that were saved as plain text, up to data format 4.

Markdown would change such a text, for example its asterisks and its indentation. The functions
match those of `markdown.py`.
"""

from functools import lru_cache
from itertools import groupby

from jinja2.utils import urlize
from markupsafe import escape

_KIND_BY_PREFIX = {"# ": "heading", "- ": "list", "": "gap"}


@lru_cache(8)
def render(text: str) -> str:
    return "".join(_render_block(kind, lines) for kind, lines in _split_blocks(text))


def list_rules(text: str) -> tuple[str, ...]:
    blocks = _split_blocks(text)
    items = tuple(line for kind, lines in blocks if kind == "list" for line in lines)
    return items or tuple("\n".join(lines) for kind, lines in blocks if kind == "text")


def _render_block(kind: str, lines: list[str]) -> str:
    if kind == "heading":
        return "".join(f'<h2 dir="auto">{escape(line)}</h2>' for line in lines)
    if kind == "list":
        items = "".join(f"<li>{urlize(line)}</li>" for line in lines)
        return f'<ul dir="auto">{items}</ul>'
    return f'<p dir="auto">{"<br>".join(map(urlize, lines))}</p>'


def _split_blocks(text: str) -> list[tuple[str, list[str]]]:
    """Groups consecutive lines of the same kind, and removes their prefixes."""
    runs = groupby(
        map(str.strip, text.splitlines()), lambda line: _KIND_BY_PREFIX.get(line[:2], "text")
    )
    return [
        (kind, [line if kind == "text" else line[2:] for line in lines])
        for kind, lines in runs
        if kind != "gap"
    ]
