"""Finds words that stand outside a translation in a template or a help page."""

import re
from collections.abc import Iterator
from html.parser import HTMLParser
from pathlib import Path

from django.template.base import Lexer, TokenType
from jinja2 import Environment, nodes

from deploy.translations import sources

_NAMES = {"API", "RSS", "UTC"}  # they are the same in every language
_DEVELOPERS_PAGES = {"design.html", "docs.html"}
_READ_ATTRIBUTES = {"alt", "aria-label", "label", "placeholder", "title"}
_VERBATIM_TAGS = {"code", "kbd", "script", "style"}
_FUNCTIONS = {"_", "gettext", "ngettext", "pgettext", "npgettext"}
# Most strings in expressions are keys, classes or paths. Prose has a capital or several words.
_PROSE = re.compile(r"^\W*[A-Z][a-z]+(?![\w-])|[a-z]+ [a-z]+ [a-z]+")
_CLASS_BLOCK = re.compile(r"{% block (\w+_|body)class %}.*?{% endblock %}")
_VALUE = "\u2026"  # stands for the output of an expression

Problem = tuple[int, str]  # the line and the words


def find_problems() -> Iterator[str]:
    for paths, find in (
        (sources.list_page_templates(), find_in_page),
        (sources.list_help_pages(), find_in_help),
        (sources.list_admin_templates(), find_in_admin_page),
    ):
        for path in paths:
            if path.name not in _DEVELOPERS_PAGES:
                yield from (_describe(path, *problem) for problem in find(path.read_text("utf-8")))


def find_in_page(source: str) -> Iterator[Problem]:
    yield from _find_in_html(_keep_literal_text(source))
    yield from _find_in_expressions(_jinja.parse(source))


def find_in_help(source: str) -> Iterator[Problem]:
    for line, text in enumerate(_keep_literal_text(source).split("\n"), 1):
        if _has_words(re.sub(r"`[^`]*`", "", text)):
            yield line, text
    yield from _find_in_expressions(_jinja.parse(source))


def find_in_admin_page(source: str) -> Iterator[Problem]:
    pieces, is_skipped = [], False
    for token in Lexer(_CLASS_BLOCK.sub("", source)).tokenize():
        tag = token.contents.partition(" ")[0] if token.token_type is TokenType.BLOCK else ""
        if tag.removeprefix("end") in ("blocktranslate", "comment"):
            is_skipped = not tag.startswith("end")
        if token.token_type is TokenType.TEXT:
            pieces.append("\n" * token.contents.count("\n") if is_skipped else token.contents)
        else:
            pieces.append(_VALUE if token.token_type is TokenType.VAR else " ")
    return _find_in_html("".join(pieces))


_jinja = Environment(extensions=["jinja2.ext.i18n"], autoescape=True)


def _keep_literal_text(source: str) -> str:
    """Returns a Jinja2 template without its tags and translations. Lines keep their numbers."""
    pieces, is_translated = [], False
    source = _CLASS_BLOCK.sub("", source)
    for _, kind, text in _jinja.lex(source):
        if kind == "name" and text in ("trans", "endtrans"):
            is_translated = text == "trans"
        if kind == "data" and not is_translated:
            pieces.append(text)
        else:
            filler = {"variable_begin": _VALUE, "block_begin": " "}.get(kind, "")
            pieces.append(filler + "\n" * text.count("\n"))
    return "".join(pieces)


def _find_in_expressions(node: nodes.Node) -> Iterator[Problem]:
    children = list(node.iter_child_nodes())
    if isinstance(node, nodes.Call) and getattr(node.node, "name", "") in _FUNCTIONS:
        children = [child for child in children if not isinstance(child, nodes.Const)]
    if isinstance(node, nodes.Const) and isinstance(node.value, str) and _PROSE.search(node.value):
        yield node.lineno, node.value
    for child in children:
        yield from _find_in_expressions(child)


class _TextFinder(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.problems: list[Problem] = []
        self._verbatim_tag = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag in _VERBATIM_TAGS or ("translate", "no") in attrs:
            self._verbatim_tag = "" if tag == "input" else tag
            return
        is_button = tag == "input" and ("type", "submit") in attrs
        for name, value in attrs:
            if value and (name in _READ_ATTRIBUTES or (is_button and name == "value")):
                self.handle_data(value)

    def handle_endtag(self, tag: str) -> None:
        if tag == self._verbatim_tag:
            self._verbatim_tag = ""

    def handle_data(self, data: str) -> None:
        text = re.sub(r'[\w-]+="[^"]*"', "", data)  # a block may hold attributes of another's tag
        if not self._verbatim_tag and _has_words(text):
            self.problems.append((self.getpos()[0], data))


def _find_in_html(html: str) -> Iterator[Problem]:
    finder = _TextFinder()
    finder.feed(html)
    finder.close()
    return iter(finder.problems)


def _has_words(text: str) -> bool:
    return not _NAMES.issuperset(re.findall(r"[A-Za-z]{2,}", text))


def _describe(path: Path, line: int, words: str) -> str:
    excerpt = " ".join(words.split())[:60]
    return f"{path.relative_to(sources.ROOT)}:{line}: mark this text for translation: {excerpt}"
