"""Decides whether a recipient's policy holds or drops a new notification.

The decision is made once, when the row is inserted. A later follow or a changed policy leaves the
stored notifications as they are.
"""

from collections.abc import Collection, Iterator, Mapping
from datetime import timedelta

from django.utils import timezone

from common.database.queries import find_row
from common.database.transactions import execute_with_values
from grpc_services.clients import accounts
from grpc_services.clients.accounts import Pair, Relation, User
from hydration.visibility import NO_RELATION
from notifications.expected import REACTION_KINDS, Key
from notifications.models import ADDRESSED_KINDS, Policy, Rule, Verdict

NEW_ACCOUNT_AGE = timedelta(days=30)

# A policy applies only to these kinds. The others result from something that the recipient or a
# moderator did.
_POLICY_KINDS = (*ADDRESSED_KINDS, *REACTION_KINDS, "follow", "follow_request")

_ACCEPTED_SQL = """
WITH asked (user_id, actor_id) AS ({rows})
SELECT user_id, actor_id FROM asked JOIN notifications_acceptedsender USING (user_id, actor_id)
"""
# Selects the pairs in which the recipient has sent the actor a direct message, judging by the
# actor's notifications.
_WRITTEN_TO_SQL = """
WITH asked (user_id, actor_id) AS ({rows})
SELECT user_id, actor_id FROM asked WHERE (
    SELECT sent.id FROM notifications_notification sent
    WHERE sent.actor_id = asked.user_id AND sent.user_id = asked.actor_id AND sent.chat_id > 0
    LIMIT 1
) IS NOT NULL
"""


def get_policy(user_id: int) -> Policy:
    return find_row(Policy, user_id=user_id) or Policy(user_id=user_id)


def apply_policies(keys: Collection[Key], chat_ids: Mapping[Key, int]) -> dict[Key, Verdict]:
    """Returns `hold` or `drop` for each notification that a policy does not let through."""
    user_ids = {key.user_id for key in keys if key.kind in _POLICY_KINDS}
    if not user_ids:
        return {}
    policies = Policy.objects.in_bulk(user_ids)
    candidates = [key for key in keys if key.kind in _POLICY_KINDS and key.user_id in policies]
    accepted_pairs = _find_pairs(_ACCEPTED_SQL, candidates)
    candidates = [key for key in candidates if key.user_pair not in accepted_pairs]

    actors = accounts.get_users({key.actor_id for key in candidates})
    relations = accounts.find_relations(
        {key.user_pair for key in candidates}, facts=("following", "long_followed_by")
    )
    written_to = _find_pairs(_WRITTEN_TO_SQL, [key for key in candidates if chat_ids.get(key)])
    verdicts: dict[Key, Verdict] = {}
    for key in candidates:
        rules = _match(
            actors.get(key.actor_id),
            relations.get(key.user_pair, NO_RELATION),
            is_unsolicited_message=bool(chat_ids.get(key)) and key.user_pair not in written_to,
        )
        rule_verdicts = {getattr(policies[key.user_id], rule) for rule in rules} - {"show"}
        if rule_verdicts:
            verdicts[key] = "drop" if "drop" in rule_verdicts else "hold"
    return verdicts


def _match(
    actor: User | None, relation: Relation, *, is_unsolicited_message: bool
) -> Iterator[Rule]:
    """Yields the rules that match. A suspended actor is None, and counts as new and limited."""
    if not relation.followed_by:
        yield "not_followers"
    if relation.following:
        return
    yield "not_following"
    if actor is None or actor.created_at > timezone.now() - NEW_ACCOUNT_AGE:
        yield "new_accounts"
    if actor is None or actor.limited:
        yield "limited_accounts"
    if is_unsolicited_message:
        yield "messages"


def _find_pairs(statement: str, keys: Collection[Key]) -> set[Pair]:
    rows = execute_with_values("notifications", statement, {key.user_pair for key in keys})
    return {(user_id, actor_id) for user_id, actor_id in rows}
