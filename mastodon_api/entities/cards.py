"""Link previews."""

from typing import Literal, TypedDict

from mastodon_api.entities.accounts import EmptyList
from operations.json_types import LinkPreview


class PreviewCard(TypedDict):
    type: Literal["link"]
    url: str
    title: str
    description: str
    image: str | None
    image_description: str
    width: int
    height: int
    blurhash: str | None
    provider_name: str
    provider_url: str
    author_name: str
    author_url: str
    authors: EmptyList
    html: str
    embed_url: str
    language: None
    published_at: None


def serialize_card(preview: LinkPreview, site: str) -> PreviewCard:
    scheme, _, rest = preview["url"].partition(":")
    return {
        "type": "link",
        "url": f"{scheme.lower()}:{rest}",
        "title": preview["title"],
        "description": preview["description"],
        "image": preview["image_url"] and site + preview["image_url"],
        "image_description": "",
        "width": preview["width"],
        "height": preview["height"],
        "blurhash": preview["blurhash"] or None,
        "provider_name": preview["host"],
        "provider_url": "",
        "author_name": "",
        "author_url": "",
        "authors": [],
        "html": "",
        "embed_url": "",
        "language": None,
        "published_at": None,
    }
