"""The attachments of remote posts. They are links at the end of the post's text."""

import orjson

from grpc_services.clients.remote_tweets import MAX_CONTENT_LENGTH, RemotePost


def dump(post: RemotePost) -> str:
    return orjson.dumps([file._asdict() for file in post.files]).decode() if post.files else ""


def format_links(post: RemotePost) -> str:
    """Returns one link a line. If they would take up half the post, its own URL replaces them."""
    links = "\n".join(file.url for file in post.files)
    return links if len(links) <= MAX_CONTENT_LENGTH // 2 else post.url
