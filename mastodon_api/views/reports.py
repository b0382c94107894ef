"""Reports to the moderators."""

from typing import TypedDict

from accounts import operations as accounts
from common.errors import no_such
from mastodon_api.endpoints import Call, endpoint
from mastodon_api.entities.accounts import Account, EmptyList, serialize_account
from mastodon_api.ids import status_id
from mastodon_api.names import require_account_id
from moderation import operations as moderation

_REASONS = {"spam": "spam", "legal": "illegal"}


class Report(TypedDict):
    id: str
    action_taken: bool
    action_taken_at: None
    category: str
    comment: str
    forwarded: bool
    created_at: str
    status_ids: list[str]
    rule_ids: EmptyList
    target_account: Account


@endpoint("POST /api/v1/reports", scope="write:reports")
def report(call: Call) -> Report:
    call.require_user()
    params = call.params
    user_id, tweet_ids = (
        require_account_id(params.id("account_id") or params.required("account_id")),
        params.status_ids("status_ids"),
    )
    if not (users := accounts.get_public_profiles([user_id])["users"]):
        raise no_such("user")
    category = params.text("category") or "other"
    # A report has no field for the chosen rules, so they are appended to its text.
    rules = ", ".join(params.ids("rule_ids"))
    text = "\n".join(
        filter(None, (params.text("comment"), rules and f"Numbers of the rules: {rules}"))
    )
    stored_report = moderation.report(
        _REASONS.get(category, "other"),
        user_id,
        tweet_ids=tweet_ids,
        text=text,
        forward=bool(params.flag("forward")),
        idempotency_key=call.idempotency_key,
    )["report"]
    return {
        "id": stored_report["id"],
        "action_taken": False,
        "action_taken_at": None,
        "category": category if category in _REASONS else "other",
        "comment": stored_report["text"],
        "forwarded": stored_report.get("forwarded", False),
        "created_at": stored_report["created_at"],
        "status_ids": list(map(status_id, tweet_ids)),
        "rule_ids": [],
        "target_account": serialize_account(users[0], call.site),
    }
