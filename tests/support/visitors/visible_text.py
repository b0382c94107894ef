"""Finds the text that people read: in pages, and in every branch of templates, scripts and code."""

import ast
import re
from collections.abc import Iterator

from selectolax.lexbor import LexborHTMLParser

_READ_ATTRIBUTES = ("alt", "aria-label", "hx-confirm", "label", "placeholder", "title")
_TEMPLATE_COMMENT = re.compile(r"{#.*?#}", re.DOTALL)
_TEMPLATE_CODE = re.compile(r"{{.*?}}|{%.*?%}", re.DOTALL)
_STRING = re.compile(r"""//[^\n]*|"([^"\n]*)"|'([^'\n]*)'|`([^`]*)`""")


def read_page(html: str, *, skipped: str = "") -> Iterator[str]:
    """Yields all that a person or a screen reader can read, except in the selector `skipped`."""
    tree = LexborHTMLParser(re.sub(r"(</?)template\b", r"\1div", html))
    tree.strip_tags(["script", "style"])
    for element in tree.css(skipped) if skipped else ():
        element.remove()
    for element in tree.css("*"):
        yield element.text(deep=False, separator=" ")
        yield from filter(None, map(element.attributes.get, _READ_ATTRIBUTES))
    for element in tree.css("meta[content], input[type=submit]"):
        yield element.attributes.get("content") or element.attributes.get("value") or ""


def read_template(source: str) -> Iterator[str]:
    source = _TEMPLATE_COMMENT.sub("", source)
    yield from read_page(_TEMPLATE_CODE.sub(" ", source))
    for code in _TEMPLATE_CODE.findall(source):
        yield from read_script(code)


def read_script(source: str) -> Iterator[str]:
    strings = (re.sub(r"\${.*?}", "", "".join(groups)) for groups in _STRING.findall(source))
    return filter(_is_prose, strings)


def read_python(source: str) -> Iterator[str]:
    nodes = list(ast.walk(ast.parse(source)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    values = (n.value for n in nodes if isinstance(n, ast.Constant) and n not in docstrings)
    return (value for value in values if isinstance(value, str) and _is_prose(value))


def _is_prose(text: str) -> bool:
    """Tells words from keys. A single word in lower case is found only on a rendered page."""
    return " " in text or text[:1].isupper()
