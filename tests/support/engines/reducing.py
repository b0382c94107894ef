"""Takes from a current WebKit the features that iOS 15.8 lacks, according to MDN's data.

Flags turn some features off, and a script deletes the APIs. Style sheets and regular expressions
are misspelled on their way to the browser, so that it drops or refuses the same parts as iOS does.
The bugs of the old version, and newer syntax other than lookbehinds, are not simulated.
"""

import json
import re
from functools import cache
from pathlib import Path

from tests.support.compatibility.features import Missing, list_missing

# These features also have effects that no script or style sheet asks for.
DISABLED_FEATURES = (
    *("PopoverAttribute", "CSSAnchorPositioning", "HiddenUntilFound", "DetailsAutoExpand"),
    *("ViewTransitions", "CrossDocumentViewTransitions", "Notifications"),
)
_SUFFIX = "-missing"
_LOOKBEHIND = re.compile(r"\(\?<(?=[=!])")
_COMMENT = re.compile(r"/\*.*?\*/", re.DOTALL)
# A selector, an at-rule or a declaration, and the character that ends it.
_STATEMENT = re.compile(r"""((?:"[^"]*"|'[^']*'|[^{};])*+)([{};])""")


def write_prelude() -> str:
    """Returns the script that runs first on each page."""
    script = Path(__file__).with_name("reducing.js").read_text()
    arguments = [_list_missing().apis, _compile_css_pattern().pattern, _SUFFIX]
    return f"{{\n{script}\nreduce(...{json.dumps(arguments)});\n}}"


def reduce(content_type: str, body: bytes) -> bytes:
    if content_type == "text/css":
        sheet = _break_nested_rules(_COMMENT.sub("", body.decode()))
        return _compile_css_pattern().sub(rf"\g<0>{_SUFFIX}", sheet).encode()
    if content_type == "text/javascript":
        return _LOOKBEHIND.sub("(?<?", body.decode()).encode()
    return body


@cache
def _list_missing() -> Missing:
    return list_missing("safari_ios")


@cache
def _compile_css_pattern() -> re.Pattern[str]:
    """Returns a pattern whose matches end with a missing name. JavaScript can read it too."""
    missing = _list_missing()

    def any_of(names: list[str]) -> str:
        return rf"(?:{'|'.join(names)})(?![\w-])"

    start = r"(?<![\w.#-])"
    value = r"\s*:(?:[^;{}()]*\s)?"
    patterns = [
        rf"{start}{any_of(missing.properties)}(?=\s*:[^{{;]*(?:[;}})]|$))",
        *(f"{start}{name}{value}{any_of(words)}" for name, words in missing.values.items()),
        rf"{start}{any_of(missing.functions)}(?=\()",
        rf"\d{any_of(missing.units)}",
        rf":{any_of(missing.selectors)}",
        rf"@{any_of(missing.at_rules)}",
        rf"\({any_of(missing.media_features)}",
        r"\((?:width|height)(?=\s*[<>=])|[<>]=?\s*(?:width|height)\b",  # a media query's range
    ]
    return re.compile("|".join(patterns))


def _break_nested_rules(sheet: str) -> str:
    """Makes each rule invalid that stands inside a style rule."""
    is_style_rule: list[bool] = []  # one entry for each open block

    def rewrite(statement: re.Match[str]) -> str:
        text, end = statement.groups()
        if end == "}" and is_style_rule:
            is_style_rule.pop()
        elif end == "{":
            is_nested = any(is_style_rule)
            is_style_rule.append(not text.lstrip().startswith("@"))
            if is_nested:
                return f" :nesting{_SUFFIX} {{"
        return statement[0]

    return _STATEMENT.sub(rewrite, sheet)
