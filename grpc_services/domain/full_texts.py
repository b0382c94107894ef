"""Keeps the words from another server that a reader can get nowhere else.

A public post may be cut, because its link leads to the rest. No link shows a restricted post, and a
reader who skips a post never sees the end of its warning.
"""

from common.text.cutting import cut

MAX_WARNING_LENGTH = 100
MAX_RESTRICTED_LENGTH = 5000  # GoToSocial's usual limit; the links to attachments come on top


def fit_warning(warning: str, text: str) -> tuple[str, str]:
    """Returns the warning and the text. A warning that must be cut also goes before the text."""
    if len(warning) <= MAX_WARNING_LENGTH:
        return warning, text
    return cut(warning, MAX_WARNING_LENGTH), f"{warning}\n\n{text}".strip()


def fit_restricted(text: str, noun: str, *, was_cut: bool) -> tuple[str, int]:
    """Says in words if the text is cut. Also returns the length of the unchanged part."""
    beginning = cut(text, MAX_RESTRICTED_LENGTH)
    if beginning == text and not was_cut:
        return text, len(text)
    notice = f"[This {noun} was too long, and was cut here.]"
    return f"{beginning}\n{notice}", len(beginning) - (beginning != text)
