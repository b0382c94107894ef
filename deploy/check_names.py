"""Refuses unclear words in the names that Python files define. `make check` runs it."""

import ast
import re
import sys
from collections.abc import Iterator
from pathlib import Path

# A pattern for the lower-case words of a name, and what to write instead.
REPLACEMENTS = {
    r"\banswer(s|ed|ing)?\b": "response, reply or appeal",
    r"\bpictures?\b": "media, attachment or image",
    r"\bfaces?\b": "avatar",
    r"\bguests?\b": "anonymous visitor or hosted service",
    r"\b(trouble|punctual|defence)\b": "the field's usual term",
    r"^show\b": "serialize, render or format",
    r"^most\b": "max",
    r"^(ones?|found|shown|made|given|asked|kept|said|told)$": "the name of the thing",
}
# The exceptions, by the path prefix under which they are allowed. These names are stored, public,
# or prescribed by a library.
ALLOWED = {
    "": r"[A-Z]\w*Answer|picture_id|"
    "show_facets|show_full_result_count|show_hidden_initial",
    "mastodon_api/": "most_recent_notification_id|picture",
    "moderation/": "answer|answered_at|num_answers|pictures|"
    "answer_action(_suspended)?|(Suspended)?AnswerBody",
    "notifications/": "answer|answered|SHOWN",
}


def find_problems(path: str, source: str) -> Iterator[str]:
    allowed = "|".join(names for prefix, names in ALLOWED.items() if path.startswith(prefix))
    for line, name in _list_definitions(source):
        words = re.sub(r"_|(?<=[a-z])(?=[A-Z])", " ", name).lower().strip()
        for pattern, replacement in REPLACEMENTS.items():
            if re.search(pattern, words) and not re.fullmatch(allowed, name):
                yield f"{path}:{line}: rename `{name}`; use {replacement}"


def _list_definitions(source: str) -> Iterator[tuple[int, str]]:
    for node in ast.walk(ast.parse(source)):
        match node:
            case ast.FunctionDef() | ast.AsyncFunctionDef() | ast.ClassDef():
                yield node.lineno, node.name
            case (
                ast.arg(arg=name)
                | ast.Name(id=name, ctx=ast.Store())
                | ast.Attribute(attr=name, ctx=ast.Store())
            ):
                yield node.lineno, name


if __name__ == "__main__":
    sources = {path: Path(path).read_text(encoding="utf-8") for path in sys.argv[1:]}
    problems = [problem for path in sources for problem in find_problems(path, sources[path])]
    sys.exit("\n".join(problems) or None)
