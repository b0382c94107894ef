"""Template filters for a tweet's pictures. JSON of older processes has no `media`."""

from string import ascii_lowercase, ascii_uppercase, digits

from hydration.shapes import Json

_NOUNS = {"gif": "GIF", "video": "Video"}
# https://github.com/woltapp/blurhash/blob/master/Algorithm.md
_BASE83 = f"{digits}{ascii_uppercase}{ascii_lowercase}#$%*+,-.:;=?@[]^_{{|}}~"
# The shapes that a single picture keeps, as width by height. Others are cropped.
_TALLEST, _WIDEST = 0.8, 3.0
# Beyond this ratio of its sides, the short side of a preview is too small for a card.
_LONGEST = 2


def noun(picture: Json) -> str:
    return _NOUNS.get(picture["kind"], "Picture")


def name_pictures(tweet: Json) -> str:
    """Words in place of the pictures. The description of a sensitive one stays hidden."""
    pictures = tweet.get("media")
    if not pictures:
        return ""
    name = f"{len(pictures)} pictures" if len(pictures) > 1 else noun(pictures[0])
    alt = pictures[0]["alt"]
    return f"{name}: {alt}" if alt and not tweet["sensitive"] else name


def open_pictures(tweet: Json) -> list[Json]:
    """Those that other sites may show without asking the reader."""
    return [] if tweet["sensitive"] or tweet["content_warning"] else tweet.get("media", [])


def card_source(picture: Json, is_large: bool = False) -> str:
    """The address of the image in a card."""
    short, long = sorted((picture["width"], picture["height"]))
    return str(picture["url" if is_large or long > _LONGEST * short else "preview_url"])


def frame_ratio(picture: Json) -> float:
    ratio: float = picture["width"] / picture["height"]
    return round(min(max(ratio, _TALLEST), _WIDEST), 3)


def focus_classes(picture: Json) -> str:
    """The focus in tenths from the left and the top. The pages' policy forbids inline styles."""
    focus = picture["focus"]
    return f"x{round(5 + 5 * focus['x'])} y{round(5 - 5 * focus['y'])}"


def average_colour(picture: Json) -> str:
    """Characters 3 to 6 of a blurhash hold it."""
    value = 0
    for character in picture["blurhash"][2:6]:
        value = value * len(_BASE83) + _BASE83.find(character)
    return f"#{value:06x}"
