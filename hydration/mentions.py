"""The mention of a suspended or deleted account is shown as text.

No index finds the tweets that mention an account, so nothing could invalidate them. The cache keeps
every mention instead, and each read looks the accounts up.
"""

import re
from dataclasses import replace

import orjson

from grpc_services.clients.tweets import Entities
from hydration.visibility import People

# This cannot match inside a JSON string, whose quotation marks are escaped. scripts/cached.lua has
# the same pattern.
_MENTION = re.compile(rb'\{"user_id":"(\d+)"')


def find_mentioned(fragment: bytes) -> list[int]:
    return list(map(int, _MENTION.findall(fragment)))


def without_gone(fragment: bytes, people: People) -> bytes:
    """Removes mentions of suspended and deleted users from JSON without its closing brace."""
    if not any(map(people.is_gone, find_mentioned(fragment))):
        return fragment
    facts = orjson.loads(fragment + b"}")
    mentions = facts["entities"]["mentions"]
    mentions[:] = [mention for mention in mentions if not people.is_gone(int(mention["user_id"]))]
    return orjson.dumps(facts)[:-1]


def keep_current(entities: Entities, people: People) -> Entities:
    """Does for entities what `without_gone` does for JSON."""
    mentions = (mention for mention in entities.mentions if not people.is_gone(mention.user_id))
    return replace(entities, mentions=tuple(mentions))
