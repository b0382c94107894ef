"""Turns the facts of a log entry into words of the reader's language."""

from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from common.admin import format_admin_time
from moderation.log_texts import ACCESS_CHANGES, RULE_LABELS, Facts
from moderation.models import Kind, LogEntry, Reason


def describe(entry: LogEntry) -> str:
    """Entries of data formats up to 7 have no facts, and keep their English text."""
    return "; ".join(
        filter(None, [*_describe_facts(entry.facts or Facts()), _describe_detail(entry)])
    )


def _describe_facts(facts: Facts) -> Iterator[str]:
    if "action_id" in facts:
        yield _("action %(id)s") % {"id": facts["action_id"]}
    if "kind" in facts:
        yield str(Kind(facts["kind"]).label)
    if "refusal" in facts:
        yield _("refused: %(reason)s") % {"reason": _(facts["refusal"])}
    if "num_closed" in facts:
        yield _("reports closed: %(num)s") % {"num": facts["num_closed"]}
    if "reason" in facts:
        yield _("reason: %(reason)s") % {"reason": _(Reason(facts["reason"]).label)}
    if "ends_at" in facts:
        ends_at = datetime.fromisoformat(facts["ends_at"])
        yield _("until: %(time)s") % {"time": format_admin_time(ends_at)}
    if "tweet_ids" in facts:
        yield _("posts: %(ids)s") % {"ids": ", ".join(map(str, facts["tweet_ids"]))}
    if "tweet_id" in facts:
        yield _("post %(id)s") % {"id": facts["tweet_id"]}
    if "num_shown" in facts:
        yield _("messages shown: %(num)s") % {"num": facts["num_shown"]}
    if "first_id" in facts:
        yield f"{facts['first_id']}\N{EN DASH}{facts['last_id']}"
    if "old_role" in facts:
        old, new = (pgettext("role", role) for role in (facts["old_role"], facts["new_role"]))
        # Translators: These are two roles, such as Member and Moderator.
        yield _("from %(old)s to %(new)s") % {"old": old, "new": new}


def _describe_detail(entry: LogEntry) -> str:
    if entry.step in ("set_domain", "lift_domain"):
        return "; ".join(map(_describe_rule, entry.detail.split("; ")))
    return _(entry.detail) if entry.detail in ACCESS_CHANGES else entry.detail


def _describe_rule(rule: str) -> str:
    domain, colon, codes = rule.rpartition(": ")
    labels = (str(RULE_LABELS.get(code, code)) for code in codes.split(", "))
    return domain + colon + ", ".join(labels)
