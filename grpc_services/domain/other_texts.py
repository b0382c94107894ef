"""Lists a tweet's texts other than its content, for events and for the search index."""

from collections.abc import Iterable

from common.documents import as_words
from grpc_services.clients.media import Attachment
from grpc_services.clients.polls import Poll
from grpc_services.domain.link_previews import LinkPreview


def list_other_texts(
    content_warning: str,
    media: Iterable[Attachment],
    poll: Poll | None,
    preview: LinkPreview | None = None,
) -> tuple[str, ...]:
    texts = (
        content_warning,
        *(text for item in media for text in (item.alt, item.name, as_words(item.name))),
        *(poll.options if poll else ()),
    )
    return tuple(filter(None, (*texts, preview.title if preview else "")))
