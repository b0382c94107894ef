"""The custom emoji of remote posts and people."""

from typing import TypedDict

from operations.json_types import Tweet, User


class CustomEmoji(TypedDict):
    shortcode: str
    url: str
    static_url: str
    visible_in_picker: bool


def serialize_emojis(holder: Tweet | User, site: str) -> list[CustomEmoji]:
    return [
        CustomEmoji(
            shortcode=emoji["shortcode"],
            url=site + emoji["url"],
            static_url=site + emoji["url"],
            visible_in_picker=False,
        )
        for emoji in holder.get("emojis", ())
    ]
