"""The texts of a tweet besides its content. Tweets publishes them, and search indexes them."""

from collections.abc import Iterable

from grpc_services.clients.media import Attachment
from grpc_services.clients.polls import Poll


def list_other_texts(
    content_warning: str, media: Iterable[Attachment], poll: Poll | None
) -> tuple[str, ...]:
    texts = (content_warning, *(one.alt for one in media), *(poll.options if poll else ()))
    return tuple(filter(None, texts))
