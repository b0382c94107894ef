"""Reads the `Emoji` tags of posts and actors."""

from collections.abc import Iterable

from common.text.invisible import to_line
from federation.protocol.properties import get_object, get_text, get_type, get_uri, list_objects
from grpc_services.clients.emojis import MAX_EMOJIS, SHORTCODE
from grpc_services.clients.remote_tweets import MAX_URL_LENGTH
from hydration.shapes import Json


def read_tags(document: Json) -> dict[str, str]:
    """Maps each short code to its image's URL, which is empty if the site cannot use the emoji."""
    urls = {}
    for tag in list_objects(document, "tag"):
        if get_type(tag, ["Emoji"]) and (shortcode := get_text(tag, "name").strip(":")):
            url = get_uri(get_object(tag, "icon"), "url") or get_uri(tag, "icon")
            is_usable = SHORTCODE.fullmatch(shortcode) and len(url) <= MAX_URL_LENGTH
            urls[shortcode] = url if is_usable else ""
    return urls


def read_used(document: Json, *texts: str) -> dict[str, str]:
    """Returns the URLs of the first usable emoji in the texts, by short code."""
    text, urls = "\n".join(texts), read_tags(document)
    used = [shortcode for shortcode, url in urls.items() if url and f":{shortcode}:" in text]
    used.sort(key=lambda shortcode: text.index(f":{shortcode}:"))
    return {shortcode: urls[shortcode] for shortcode in used[:MAX_EMOJIS]}


def remove_codes(name: str, shortcodes: Iterable[str]) -> str:
    for shortcode in shortcodes:
        if f":{shortcode}:" in name:
            name = to_line(name.replace(f":{shortcode}:", " "))
    return name
