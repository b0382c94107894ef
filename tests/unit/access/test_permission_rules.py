"""Every rule of the services' `permissions` modules answers as `rule_table` says."""

from dataclasses import dataclass, replace
from importlib import import_module, util
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.conf import settings

from common.errors import ServiceError, Unauthenticated
from common.ids import EPOCH
from common.permissions import Rule
from grpc_services.clients.accounts import Relation
from grpc_services.clients.contacts import Contact
from grpc_services.clients.polls import Poll
from grpc_services.clients.sharing import LocalProfile
from grpc_services.clients.tweets import TWEET
from grpc_services.generated.tweet_service_pb2 import TweetStruct
from moderation.permissions import Moderator
from tests.unit.access import rule_table


@dataclass(frozen=True)
class Account:
    is_active: bool
    has_left: bool = False


_ANYONE = Contact(is_gone=False, blocked_at=None, refuses_new_chats=False, following=False)
_SHARING = LocalProfile(user=None, sharing_start_id=5, is_suspended=False, is_discoverable=False)
_FACTS: dict[str, Any] = {
    "sharing": _SHARING,
    "not_sharing": replace(_SHARING, sharing_start_id=0),
    "its_author": {1: _SHARING},
    "new_tweet": TWEET.from_proto(TweetStruct(id="6", entry_id="6", user_id="1")),
    "old_tweet": TWEET.from_proto(TweetStruct(id="4", entry_id="4", user_id="1")),
    "secret_poll": Poll(options=(), votes=(), expires_at=EPOCH),
    "named_poll": Poll(options=(), votes=(), expires_at=EPOCH, shows_voters=True),
    "active": Account(is_active=True),
    "suspended": Account(is_active=False),
    "left": Account(is_active=True, has_left=True),
    "junior": Moderator(id=1, username="junior", permissions={"moderation.change_case"}),
    "root": Moderator(id=1, username="root", is_superuser=True),
    "anyone": _ANYONE,
    "selective": replace(_ANYONE, refuses_new_chats=True),
    "blocked": replace(_ANYONE, blocked_at=EPOCH),
    "gone": replace(_ANYONE, is_gone=True),
    "wrong_code": Unauthenticated.of_field("code", "is wrong"),
    "stranger": Relation(),
    "fan": Relation(following=True),
    "idol": Relation(followed_by=True),
    "barred": Relation(blocked_by=True),
    "none": None,
    "yes": True,
    "no": False,
}
RULES = [line.split() for line in rule_table.RULES.splitlines() if line]


def rules() -> dict[str, Rule[...]]:
    """Every rule of every app's `permissions` module, such as `accounts.follow`."""
    names = [app.name for app in apps.get_app_configs()]
    modules = {name: f"{name}.permissions" for name in names if not name.startswith("django.")}
    return {
        f"{app}.{name}": rule
        for app, module in modules.items()
        if util.find_spec(module)
        for name, rule in vars(import_module(module)).items()
        if isinstance(rule, Rule)
    }


def _answer(rule: Rule[...], facts: list[str]) -> str:
    pairs = (fact.split("=") for fact in facts)
    known = {name: int(fact) if fact.isdigit() else _FACTS.get(fact, fact) for name, fact in pairs}
    try:
        rule.check(**known)
    except ServiceError as error:
        assert not rule.allows(**known)
        return error.code
    assert rule.allows(**known)
    return "allowed"


def test_every_rule_has_a_row_that_allows_and_one_that_refuses() -> None:
    allowed = {name for name, *_, answer in RULES if answer == "allowed"}
    refused = {name for name, *_, answer in RULES if answer != "allowed"}
    assert allowed == refused == set(rules())


@pytest.mark.parametrize("row", RULES, ids=" ".join)
def test_every_rule_answers_as_the_table_says(row: list[str]) -> None:
    name, *facts, answer = row
    assert _answer(rules()[name], facts) == answer


def test_only_rules_refuse_an_action() -> None:
    sources = [
        path
        for app in apps.get_app_configs()
        if Path(app.path).parent == settings.BASE_DIR
        for path in Path(app.path).rglob("*.py")
        if "raise Forbidden" in path.read_text()
    ]
    assert sources == []
