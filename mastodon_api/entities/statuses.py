"""Statuses, which are our tweets, and their polls."""

from collections.abc import Container, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal, NotRequired, TypedDict

from django.conf import settings

from common.fediverse.ids import tweet_uri
from common.ids import created_at
from common.text import html
from common.times import format_time
from grpc_services.domain.constants import EVERYONE, GROUP, MENTIONED, PUBLIC, UNLISTED
from mastodon_api.entities.accounts import VISIBILITIES, Account, EmptyList, Visibility
from mastodon_api.entities.cards import PreviewCard, serialize_card
from mastodon_api.entities.emojis import CustomEmoji, serialize_emojis
from mastodon_api.entities.filters import Filter, FilterResult, serialize_filter_results
from mastodon_api.entities.media import MediaAttachment, list_document_names, serialize_attachments
from mastodon_api.groups import slug_of
from mastodon_api.ids import status_id
from mastodon_api.names import QUOTE_POLICIES
from operations.json_types import Author, Tweet, TweetContent, warning_of


class Mention(TypedDict):
    id: str
    username: str
    acct: str
    url: str


class StatusTag(TypedDict):
    name: str
    url: str


class PollOption(TypedDict):
    title: str
    votes_count: int | None  # 0 or null until the viewer may see the results


class Poll(TypedDict):
    id: str
    expires_at: str | None
    expired: bool
    multiple: bool
    votes_count: int
    voters_count: int
    options: list[PollOption]
    emojis: list[CustomEmoji]
    voted: NotRequired[bool]
    own_votes: NotRequired[list[int]]


class Quote(TypedDict):
    state: Literal["accepted", "deleted", "revoked"]
    quoted_status: NotRequired[Status | None]
    quoted_status_id: NotRequired[str]  # replaces `quoted_status` in a nested quote


class QuoteApproval(TypedDict):
    automatic: list[str]
    manual: EmptyList
    current_user: Literal["automatic", "denied", "unknown"]


class Status(TypedDict):
    id: str
    created_at: str
    edited_at: str | None
    in_reply_to_id: str | None
    in_reply_to_account_id: str | None
    sensitive: bool
    spoiler_text: str
    visibility: Visibility
    language: str | None
    uri: str
    url: str
    replies_count: int
    reblogs_count: int
    favourites_count: int
    quotes_count: int
    content: str
    reblog: Status | None
    application: None
    account: Account
    media_attachments: list[MediaAttachment]
    mentions: list[Mention]
    tags: list[StatusTag]
    emojis: list[CustomEmoji]
    card: PreviewCard | None
    poll: Poll | None
    quote: Quote | None
    quote_approval: QuoteApproval
    filtered: list[FilterResult]
    # Only a logged-in viewer gets these fields.
    favourited: NotRequired[bool]
    reblogged: NotRequired[bool]
    muted: NotRequired[bool]
    bookmarked: NotRequired[bool]
    pinned: NotRequired[bool]
    text: NotRequired[str]  # the source of a deleted status, for "delete and redraft"


class Conversation(TypedDict):
    id: str
    unread: bool
    accounts: list[Account]
    last_status: Status | None


@dataclass(frozen=True, slots=True)
class StatusContext:
    """The data that is needed to serialize a status, besides its tweet."""

    site: str
    viewer_id: str | None
    accounts: Mapping[str, Account]  # all users that `authors_of` yields, by id
    filters: Sequence[Filter] = ()
    # the authors from `list_limiting_authors` whom the viewer follows; None if that is unknown
    followed_ids: Container[str] | None = None


def authors_of(tweet: Tweet) -> Iterator[Author | None]:
    """Yields the author, the reposter and the quoted author.

    A user is None while the accounts service is down.
    """
    yield tweet["author"]
    if "reposted_by" in tweet:
        yield tweet["reposted_by"]
    if quoted := tweet.get("quoted"):
        yield quoted["author"]


def list_limiting_authors(tweet: Tweet) -> list[str]:
    """Returns the ids of the author and the quoted author, if they let only followers quote."""
    both = filter(None, (tweet, tweet.get("quoted")))
    return [item["user_id"] for item in both if item.get("quote_policy", EVERYONE) == "followers"]


def serialize_status(tweet: Tweet, context: StatusContext) -> Status:
    """Serializes a tweet or a repost.

    A repost becomes an empty status of its own, with the tweet in `reblog`.
    """
    status = _serialize_tweet(tweet, context)
    if "entry_id" not in tweet:
        return status
    assert tweet["reposted_by"]  # callers refuse a tweet with an unknown user
    url = f"{context.site}/t/{tweet['entry_id']}"  # redirects to the tweet
    has_activity = settings.FEDERATES and "@" not in tweet["reposted_by"]["username"]
    return {
        **status,
        "id": status_id(tweet["entry_id"]),
        "uri": f"{tweet_uri(tweet['entry_id'])}/activity" if has_activity else url,
        "url": url,
        "created_at": format_time(created_at(int(tweet["entry_id"]))),
        "edited_at": None,
        "in_reply_to_id": None,
        "in_reply_to_account_id": None,
        "account": context.accounts[tweet["reposted_by"]["id"]],
        "reblog": status,
        "visibility": "private" if tweet.get("private_repost") else status["visibility"],
        "content": "",
        "spoiler_text": "",
        "sensitive": False,
        "language": None,
        "replies_count": 0,
        "reblogs_count": 0,
        "favourites_count": 0,
        "quotes_count": 0,
        "media_attachments": [],
        "mentions": [],
        "tags": [],
        "emojis": [],
        "card": None,
        "poll": None,
        "quote": None,
    }


def is_sensitive(tweet: TweetContent) -> bool:
    """Returns the status's `sensitive`. On Mastodon, a content warning implies that flag."""
    return bool(tweet["sensitive"] or tweet["content_warning"])


def render_text(version: TweetContent, tweet: Tweet, site: str) -> str:
    """Renders the text of a version of the tweet.

    A group post begins with its `!slug`, which needs no escaping.
    """
    content = _render_with_quote(version, tweet, site)
    return f"<p>!{slug}</p>{content}" if (slug := slug_of(tweet)) else content


def _render_with_quote(version: TweetContent, tweet: Tweet, site: str) -> str:
    """Begins a quote with a link to the quoted tweet, unless its text has one.

    Apps that show quotes hide that line by its class.
    """
    text = version["content"]
    content = html.render_content(text, version["entities"], site)
    urls = _list_quoted_urls(tweet, site)
    # Another server's line stays in the text if its URL is not recognized as the quoted post's.
    if not urls or any(url in text for url in urls) or ("url" in tweet and "RE: https://" in text):
        return content
    return html.render_labelled_link("RE", urls[0], css_class="quote-inline") + content


def _list_quoted_urls(tweet: Tweet, site: str) -> list[str]:
    """Returns the quoted tweet's URLs, the best first, or none if it is hidden or deleted."""
    if not tweet["quote_of"] or tweet.get("quote_detached"):
        return []
    short_url = f"{site}/t/{tweet['quote_of']}"
    if "quoted" not in tweet:  # a nested quote may be hidden, so its URL must not name the author
        return [short_url]
    if (quoted := tweet["quoted"]) is None:
        return []
    page_url = _page_url_of(quoted, site)
    return [quoted.get("url", page_url), _uri_of(quoted, page_url), page_url, short_url]


def serialize_poll(tweet: Tweet, viewer_id: str | None, site: str) -> Poll:
    poll = tweet["poll"]
    assert poll
    votes = [option["num_votes"] for option in poll["options"]]
    # A hidden count is sent as 0 where possible. Mastodon sends null only with `hide_totals`, and
    # the client toot crashes on null.
    hidden_count = None if poll["hide_totals"] else 0
    entity: Poll = {
        "id": status_id(tweet["id"]),
        "expires_at": None if poll.get("endless") else poll["expires_at"],
        "expired": poll["ended"],
        "multiple": poll["multiple"],
        "votes_count": poll["num_voters"] if None in votes else sum(filter(None, votes)),
        "voters_count": poll["num_voters"],
        "options": [
            PollOption(title=option["text"], votes_count=hidden_count if count is None else count)
            for option, count in zip(poll["options"], votes, strict=True)
        ],
        "emojis": serialize_emojis(tweet, site),
    }
    if viewer_id is not None:
        entity["own_votes"] = poll["choices"]
        # Apps offer a vote unless `voted` is true, and the author of a secret poll has none.
        is_barred = tweet["user_id"] == viewer_id and not poll["shows_voters"]
        entity["voted"] = bool(poll["choices"]) or is_barred
    return entity


def _serialize_tweet(tweet: Tweet, context: StatusContext) -> Status:
    site, viewer_id = context.site, context.viewer_id
    id, entities, visibility = status_id(tweet["id"]), tweet["entities"], tweet["visibility"]
    url = _page_url_of(tweet, site)
    is_own = tweet["user_id"] == viewer_id
    status: Status = {
        "id": id,
        "created_at": tweet["created_at"],
        "edited_at": tweet["edited_at"],
        "in_reply_to_id": tweet["parent_id"] and status_id(tweet["parent_id"]),
        "in_reply_to_account_id": tweet["parent_user_id"],
        "sensitive": is_sensitive(tweet),
        "spoiler_text": warning_of(tweet),
        "visibility": VISIBILITIES[visibility],
        "language": tweet["language"] or None,
        "uri": _uri_of(tweet, url),
        "url": tweet.get("url", url),
        "replies_count": tweet["num_replies"],
        "reblogs_count": tweet["num_reposts"],
        "favourites_count": tweet["num_likes"],
        "quotes_count": tweet["num_quotes"],
        "content": _render_content(tweet, url, site),
        "reblog": None,
        "application": None,
        "account": context.accounts[tweet["user_id"]],
        "media_attachments": serialize_attachments(tweet["media"], site),
        "mentions": _serialize_mentions(tweet, site),
        "tags": [
            StatusTag(name=hashtag["tag"], url=html.tag_url(hashtag["tag"], site))
            for hashtag in entities["hashtags"]
        ],
        "emojis": serialize_emojis(tweet, site),
        "card": (preview := tweet.get("link_preview")) and serialize_card(preview, context.site),
        "poll": tweet["poll"] and serialize_poll(tweet, viewer_id, site),
        "quote": _serialize_quote(tweet, context),
        "quote_approval": _serialize_approval(tweet, context),
        "filtered": serialize_filter_results(tweet["filtered"], context.filters)
        if "filtered" in tweet
        else [],
    }
    if viewer_id is not None:
        status["favourited"] = tweet.get("liked", False)
        status["reblogged"] = tweet.get("reposted", False)
        status["muted"] = tweet.get("muted", False)
        status["bookmarked"] = tweet.get("bookmarked", False)
    if is_own and visibility not in (MENTIONED, GROUP):
        status["pinned"] = tweet.get("pinned", False)
    return status


def _page_url_of(tweet: Tweet, site: str) -> str:
    assert tweet["author"]  # callers refuse a tweet with an unknown user
    return f"{site}/@{tweet['author']['username']}/{tweet['id']}"


def _uri_of(tweet: Tweet, page_url: str) -> str:
    return tweet.get("uri") or (tweet_uri(tweet["id"]) if settings.FEDERATES else page_url)


def _render_content(tweet: Tweet, url: str, site: str) -> str:
    """Renders the text. A link to the tweet's page follows it for each thing that apps omit."""
    content = render_text(tweet, tweet, site)
    if tweet["poll"] and tweet["poll"]["shows_voters"]:
        content += html.render_labelled_link("Others see your vote", url)
    names = list_document_names(tweet["media"])
    num_shown = len(tweet["media"]) - len(names)
    # A post from another site that runs this software has the line in its text already.
    if f"All {num_shown} pictures:" not in tweet["content"]:
        content += html.render_album_link(num_shown, url)
    return content + html.render_document_links(names, url, is_sensitive=tweet["sensitive"])


def _serialize_approval(tweet: Tweet, context: StatusContext) -> QuoteApproval:
    policy = (
        tweet.get("quote_policy", EVERYONE)
        if tweet["visibility"] in (PUBLIC, UNLISTED)
        else "nobody"
    )
    automatic = [] if policy == "nobody" else [QUOTE_POLICIES[policy]]
    if context.viewer_id is None or tweet["visibility"] in (MENTIONED, GROUP):
        may_quote = False
    elif tweet["user_id"] == context.viewer_id:
        may_quote = True
    elif policy != "followers":
        may_quote = policy == EVERYONE
    elif context.followed_ids is None:
        return {"automatic": automatic, "manual": [], "current_user": "unknown"}
    else:
        may_quote = tweet["user_id"] in context.followed_ids
    return {
        "automatic": automatic,
        "manual": [],
        "current_user": "automatic" if may_quote else "denied",
    }


def _serialize_mentions(tweet: Tweet, site: str) -> list[Mention]:
    """Returns the mentioned users.

    All recipients of a direct message are included, so that an app addresses its reply to them.
    """
    if not (tweet["entities"]["mentions"] or "recipients" in tweet):
        return []
    names = {mention["user_id"]: mention["username"] for mention in tweet["entities"]["mentions"]}
    names |= {user["id"]: user["username"] for user in tweet.get("recipients", ())}
    return [
        Mention(id=id, username=name.partition("@")[0], acct=name, url=html.profile_url(name, site))
        for id, name in names.items()
    ]


def _serialize_quote(tweet: Tweet, context: StatusContext) -> Quote | None:
    if tweet.get("quote_detached"):
        return {"state": "revoked", "quoted_status": None}
    if not tweet["quote_of"]:
        return None
    if "quoted" not in tweet:
        return {"state": "accepted", "quoted_status_id": status_id(tweet["quote_of"])}
    if tweet["quoted"] is None:  # a hidden tweet must look like a deleted tweet
        return {"state": "deleted", "quoted_status": None}
    return {"state": "accepted", "quoted_status": _serialize_tweet(tweet["quoted"], context)}
