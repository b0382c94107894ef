"""Turns mentions of suspended or deleted accounts into plain text.

There is no index of the tweets that mention an account, so their cached values cannot be
invalidated. The cache keeps every mention instead, and each read looks the accounts up.
"""

import re
from dataclasses import replace

import orjson

from grpc_services.clients.tweets import Entities
from hydration.visibility import People

# This cannot match inside a JSON string, whose quotation marks are escaped. scripts/cached.lua has
# the same pattern.
_MENTION_PATTERN = re.compile(rb'\{"user_id":"(\d+)"')


def find_mentioned(fragment: bytes) -> list[int]:
    return list(map(int, _MENTION_PATTERN.findall(fragment)))


def strip_gone_mentions(fragment: bytes, people: People) -> bytes:
    """Removes mentions of suspended and deleted users from JSON without its closing brace."""
    if not any(map(people.is_gone, find_mentioned(fragment))):
        return fragment
    facts = orjson.loads(fragment + b"}")
    mentions = facts["entities"]["mentions"]
    mentions[:] = [mention for mention in mentions if not people.is_gone(int(mention["user_id"]))]
    return orjson.dumps(facts)[:-1]


def without_gone_mentions(entities: Entities, people: People) -> Entities:
    """Does for entities what `strip_gone_mentions` does for JSON."""
    mentions = (mention for mention in entities.mentions if not people.is_gone(mention.user_id))
    return replace(entities, mentions=tuple(mentions))
