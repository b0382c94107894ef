"""The mentions, hashtags and links of a tweet's content.

Hashtags and links are derived from the content. Mentions depend on the accounts that exist when the
tweet is written, so the row stores them, as JSON.
"""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import asdict

import orjson

from common.fediverse.handles import (
    find_mentioned_names,
    find_words,
    handle_of,
    is_foreign,
    is_handle,
)
from common.text.hashtags import find_hashtags
from common.text.links import find_links_and_private_urls
from common.text.mentions import AtWord
from common.text.spans import drop_starting_in
from common.text.tags import hashtags
from grpc_services.clients import accounts
from grpc_services.clients.tweets import (
    NO_ENTITIES,
    PUBLIC,
    UNLISTED,
    Entities,
    Hashtag,
    Mention,
    Url,
)
from grpc_services.clients.tweets import Tweet as TweetRecord
from hydration.read import load_people
from tweets.models import Tweet
from tweets.rules import consent

MAX_MENTIONS = 50

# Cheap tests that skip parsing: most tweets contain nothing that looks like a hashtag or a link.
_ENTITY_HINT_PATTERN = re.compile(r"[#＃]|\.\w|://")  # noqa: RUF001 the full-width # is intended
_LINK_HINT_PATTERN = re.compile(r"\.\w|://")

# An account's id and username. None means that the account cannot be mentioned.
type _MentionTarget = tuple[int, str] | None
# An `@` word, and the usernames in lower case that it may mean, longest first.
type _Candidate = tuple[AtWord, list[str]]


def entities_of(content: str, mentions: tuple[Mention, ...]) -> Entities:
    if not mentions and not _ENTITY_HINT_PATTERN.search(content):
        return NO_ENTITIES
    # The end of an international host looks like a link, as "cher.de" does in "@bob@bücher.de".
    handle_spans = ((mention.start, mention.end) for mention in mentions if "@" in mention.username)
    return Entities(
        mentions=mentions,
        hashtags=tuple(
            Hashtag(tag=content[start + 1 : end], start=start, end=end)
            for start, end in find_hashtags(content)
        ),
        urls=tuple(
            Url(url=content[start:end], start=start, end=end)
            for start, end in drop_starting_in(find_links_and_private_urls(content), handle_spans)
        ),
    )


def has_link(content: str) -> bool:
    return bool(_LINK_HINT_PATTERN.search(content) and find_links_and_private_urls(content))


def find_tags(content: str, visibility: str) -> list[str]:
    """Returns the folded hashtags whose pages show the tweet."""
    return hashtags(content) if visibility == PUBLIC else []


def resolve_mentions(
    content: str,
    *,
    author_id: int,
    visibility: str = PUBLIC,
    original: TweetRecord | None = None,
    parent: TweetRecord | None = None,
) -> tuple[Mention, ...]:
    """Returns the mentions of accounts that exist and neither block the author nor are blocked.

    In a public or unlisted tweet, `@dr.no` mentions `dr` if no account has ever been named `dr.no`.
    In other tweets a mention grants access, so only the whole word is matched. A handle on another
    site mentions a known remote person, but only if the tweet may leave the site.

    `original` is the tweet before an edit. Its mentions keep referring to the same accounts, even
    if these were renamed, blocked or deleted. Otherwise a user who took over such a name would gain
    access to the tweet. For the same reason, a restricted tweet's other names stay text.
    So does a handle that meant somebody else in the `parent`, from which clients copy it.
    """
    is_restricted = visibility not in (PUBLIC, UNLISTED)
    candidates = _find_candidates(content, is_restricted=is_restricted)
    if not candidates:
        return ()
    names, tweet_id = _names_in(candidates), original.id if original else 0
    if original and is_restricted:
        names.difference_update(find_mentioned_names(original.content))
    handles = set(filter(is_handle, names))
    if handles and not consent.may_leave_site(author_id=author_id, tweet_id=tweet_id):
        names -= handles
    owners = accounts.find_username_owners(names)
    for mention in parent.entities.mentions if parent and is_restricted else ():
        name = mention.username.lower()
        if name in handles and (owner := owners.get(name)) and owner.id != mention.user_id:
            del owners[name]
    people = load_people({user.id for user in owners.values() if user}, viewer_id=author_id)
    targets: dict[str, _MentionTarget] = {
        name: (user.id, user.username) if user and people.may_see(None, author_id=user.id) else None
        for name, user in owners.items()
    }
    for name, mention in index_mentions(original).items() if original else ():
        targets[name] = mention.user_id, mention.username
    return _build_mentions(candidates, targets)


def index_mentions(tweet: TweetRecord) -> dict[str, Mention]:
    """Returns the mentions by stored and by typed name, which may be a former username."""
    mentions = {}
    for mention in tweet.entities.mentions:
        mentions[mention.username.lower()] = mention
        if not is_handle(mention.username):
            typed_name = tweet.content[mention.start + 1 : mention.end].partition("@")[0]
            mentions[typed_name.lower()] = mention
    return mentions


def resolve_old_mentions(tweets: Collection[Tweet]) -> dict[int, tuple[Mention, ...]]:
    """Resolves the mentions of tweets that were stored without them. Returns them by tweet id.

    It works like `resolve_mentions`, but batches its calls. It matches only accounts that are older
    than the tweet, because the author cannot have meant a user who took the name later. It never
    matches remote people. Tweets without mentions are left out.
    """
    candidates = {
        tweet.id: _find_candidates(tweet.content, is_restricted=False) for tweet in tweets
    }
    names = {
        tweet.id: {name for name in _names_in(candidates[tweet.id]) if not is_handle(name)}
        for tweet in tweets
    }
    owners = accounts.find_username_owners(set().union(*names.values()))
    named_users = {
        tweet: {name: user for name in names[tweet.id] if (user := owners.get(name))}
        for tweet in tweets
    }
    pairs = {
        (tweet.user_id, user.id) for tweet, users in named_users.items() for user in users.values()
    }
    blocks = accounts.find_relations(pairs, facts=["blocking", "blocked_by"])
    mentions_by_tweet = {}
    for tweet, users in named_users.items():
        withheld = (name for name in names[tweet.id] if name in owners and not owners[name])
        targets: dict[str, _MentionTarget] = dict.fromkeys(withheld)
        for name, user in users.items():
            if user.id < tweet.id:
                is_blocked = (tweet.user_id, user.id) in blocks
                targets[name] = None if is_blocked else (user.id, user.username)
        if mentions := _build_mentions(candidates[tweet.id], targets):
            mentions_by_tweet[tweet.id] = mentions
    return mentions_by_tweet


def _find_candidates(content: str, *, is_restricted: bool) -> list[_Candidate]:
    """Returns the first `MAX_MENTIONS` words that may mention a user. Later words are ignored."""
    candidates = []
    for word in find_words(content, is_restricted=is_restricted):
        if word.host is None and not is_restricted:
            names = word.usernames
        elif handle := handle_of(word):
            names = [handle]
        else:
            names = [word.name] if word.is_username and not is_foreign(word) else []
        if names:
            candidates.append((word, [name.lower() for name in names]))
    return candidates[:MAX_MENTIONS]


def _names_in(candidates: Iterable[_Candidate]) -> set[str]:
    return {name for _, names in candidates for name in names}


def _build_mentions(
    candidates: Iterable[_Candidate], targets: Mapping[str, _MentionTarget]
) -> tuple[Mention, ...]:
    """Builds the mentions of the accounts in `targets`, whose keys are lower-case usernames."""
    mentions = []
    for word, names in candidates:
        name = next((name for name in names if name in targets), "")
        if target := targets.get(name):
            user_id, username = target
            end = word.end if word.host else word.start + 1 + len(name)
            mentions.append(Mention(user_id=user_id, username=username, start=word.start, end=end))
    return tuple(mentions)


def dump_mentions(mentions: Sequence[Mention]) -> str:
    """Serializes mentions for a row. The result is empty without mentions."""
    stored = [asdict(mention) | {"user_id": str(mention.user_id)} for mention in mentions]
    return orjson.dumps(stored).decode() if stored else ""


def load_mentions(stored: str) -> tuple[Mention, ...]:
    items = orjson.loads(stored) if stored else ()
    return tuple(Mention(**item | {"user_id": int(item["user_id"])}) for item in items)
