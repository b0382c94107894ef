"""Derives readable colours for both themes from the accent that an administrator has chosen."""

from typing import NamedTuple

COLOUR_PATTERN = "#[0-9a-f]{6}"
MIN_CONTRAST = 4.5  # WCAG 2, level AA, for normal text

_STEP_PERCENT = 2
_TINT_PERCENT = 10


class Theme(NamedTuple):
    """The backgrounds of `web/static/web/base.css`, and the colour that contrasts most with
    them.
    """

    paper: str
    quiet: str
    opposite: str


class Palette(NamedTuple):
    accent: str
    on_accent: str
    accent_quiet: str


LIGHT = Theme(paper="#ffffff", quiet="#f4f6f7", opposite="#000000")
DARK = Theme(paper="#12161b", quiet="#1b2127", opposite="#ffffff")


def derive_palette(colour: str, theme: Theme) -> Palette:
    """Darkens or lightens the colour until text in it is readable on each of the backgrounds."""
    for percent in range(0, 101, _STEP_PERCENT):
        accent = _mix(colour, theme.opposite, percent)
        tint = _mix(theme.paper, accent, _TINT_PERCENT)
        backgrounds = (theme.paper, theme.quiet, tint)
        if all(contrast(accent, background) >= MIN_CONTRAST for background in backgrounds):
            break
    return Palette(accent=accent, on_accent=theme.paper, accent_quiet=tint)


def contrast(colour: str, other_colour: str) -> float:
    """Returns the ratio of https://www.w3.org/TR/WCAG22/#dfn-contrast-ratio, from 1 to 21."""
    darker, lighter = sorted((_luminance(colour), _luminance(other_colour)))
    return (lighter + 0.05) / (darker + 0.05)


def _luminance(colour: str) -> float:
    shares = (channel / 255 for channel in _channels(colour))
    red, green, blue = (
        share / 12.92 if share <= 0.04045 else float(((share + 0.055) / 1.055) ** 2.4)
        for share in shares
    )
    return 0.2126 * red + 0.7152 * green + 0.0722 * blue


def _mix(base: str, addition: str, percent: int) -> str:
    pairs = zip(_channels(base), _channels(addition), strict=True)
    return "#" + bytes(round(old + (new - old) * percent / 100) for old, new in pairs).hex()


def _channels(colour: str) -> bytes:
    return bytes.fromhex(colour[1:])
