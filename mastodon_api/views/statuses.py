"""Reading statuses, with their threads and their earlier versions."""

from typing import TypedDict

from django.conf import settings

from common.http.pagination import MAX_LIMIT
from common.text.html import render_document_links
from federation import operations as federation
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account
from mastodon_api.entities.emojis import CustomEmoji
from mastodon_api.entities.media import MediaAttachment, list_document_names, serialize_attachments
from mastodon_api.entities.statuses import Status, is_sensitive, render_text
from mastodon_api.groups import source_of
from mastodon_api.ids import status_id
from mastodon_api.paging import read_accounts
from mastodon_api.presentation import get_tweet, serialize_tweet, serialize_tweets
from operations.json_types import Tweet, TweetVersion, warning_of
from tweets import operations as tweets


class Context(TypedDict):
    ancestors: list[Status]
    descendants: list[Status]


class StatusSource(TypedDict):
    id: str
    text: str
    spoiler_text: str


class EditedPoll(TypedDict):
    options: list[dict[str, str]]


class StatusEdit(TypedDict):
    content: str
    spoiler_text: str
    sensitive: bool
    created_at: str
    account: Account
    media_attachments: list[MediaAttachment]
    emojis: list[CustomEmoji]
    poll: EditedPoll | None


@endpoint("GET /api/v1/statuses/<status:id>", scope="read:statuses")
def get(call: Call, id: str) -> Status:
    return serialize_tweet(call, get_tweet(id))


@endpoint("GET /api/v1/statuses", scope="read:statuses")
def get_several(call: Call) -> list[Status]:
    ids = ",".join(id for id in call.params.status_ids("id") if id != "0")
    return serialize_tweets(call, tweets.look_up_tweets(ids)["tweets"]) if ids else []


@endpoint("GET /api/v1/statuses/<status:id>/source", scope="read:statuses")
def get_source(call: Call, id: str) -> StatusSource:
    call.require_user()
    tweet = get_tweet(id)
    return {
        "id": status_id(tweet["id"]),
        "text": source_of(tweet),
        "spoiler_text": warning_of(tweet),
    }


@endpoint("GET /api/v1/statuses/<status:id>/context", scope="read:statuses")
def get_context(call: Call, id: str) -> Context:
    thread = tweets.get_context(id)
    if settings.FEDERATES and call.viewer_id and thread["is_remote"]:
        federation.request_fill(id, is_post=True)
    statuses, num_ancestors = (
        serialize_tweets(call, thread["ancestors"] + thread["descendants"]),
        len(thread["ancestors"]),
    )
    return {"ancestors": statuses[:num_ancestors], "descendants": statuses[num_ancestors:]}


@endpoint("GET /api/v1/statuses/<status:id>/history", scope="read:statuses")
def get_history(call: Call, id: str) -> list[StatusEdit]:
    """Returns the newest 100 versions, the oldest first."""
    tweet = get_tweet(id)
    status = serialize_tweet(call, tweet)
    versions = tweets.get_history(id, limit=MAX_LIMIT)["versions"]
    return [
        _serialize_version(version, tweet, status["reblog"] or status, call.site)
        for version in reversed(versions)
    ]


@endpoint("GET /api/v1/statuses/<status:id>/reblogged_by", scope="read:accounts")
def list_reposters(call: Call, id: str) -> list[Account]:
    return read_accounts(call, tweets.list_reposts, tweet_id=id)


@endpoint("GET /api/v1/statuses/<status:id>/favourited_by", scope="read:accounts")
def list_likers(call: Call, id: str) -> list[Account]:
    return read_accounts(call, tweets.list_likes, tweet_id=id)


def _serialize_version(
    version: TweetVersion, tweet: Tweet, status: Status, site: str
) -> StatusEdit:
    options = [{"title": title} for title in version["poll_options"]]
    names = list_document_names(version["media"])
    documents = render_document_links(names, status["url"], is_sensitive=version["sensitive"])
    return {
        "content": render_text(version, tweet, site) + documents,
        "spoiler_text": warning_of(version),
        "sensitive": is_sensitive(version),
        "created_at": version["written_at"],
        "account": status["account"],
        "media_attachments": serialize_attachments(version["media"], site),
        "emojis": status["emojis"],
        "poll": {"options": options} if options else None,
    }
