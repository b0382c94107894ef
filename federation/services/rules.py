"""Changes the rules for domains. Requests obey at once, and accounts follow in the background."""

from collections.abc import Iterable, Sequence
from itertools import batched

from django.db.models import QuerySet
from django.utils import timezone

from common.database.transactions import atomic, lock
from common.ids import new_id
from common.languages import in_english
from federation.models import DomainRule, RuleImport, Severity
from federation.protocol import uris
from messaging import outbox
from messaging.events import DomainsModerated, RulesSliced

_RULES_PER_EVENT = 100
_FLAGS = {"is_allowed": "allow", "reject_media": "reject media", "reject_reports": "reject reports"}


def save_rule(rule: DomainRule, *, moderator: str) -> None:
    rule.source = None
    with atomic("federation"):
        rule.save()
        _publish("set_domain", [rule], moderator)


def lift_rules(rules: QuerySet[DomainRule], *, moderator: str) -> None:
    with atomic("federation"):
        lifted_rules = list(rules)
        rules.delete()
        _publish("lift_domain", lifted_rules, moderator)


def select_new(rules: Iterable[DomainRule]) -> list[DomainRule]:
    """Leaves out the rules that would change or weaken an existing one."""
    severities = dict(DomainRule.objects.values_list("domain", "severity"))
    rank = Severity.values.index

    def is_new(rule: DomainRule) -> bool:
        inherited = filter(None, map(severities.get, uris.list_domains(rule.domain)))
        is_weaker = rank(rule.severity) < rank(next(inherited, Severity.NONE))
        return rule.domain not in severities and not is_weaker

    return [*filter(is_new, rules)]


def import_rules(rules: Iterable[DomainRule], *, file_name: str, moderator: str) -> int:
    """Adds the new rules, and returns their number."""
    with atomic("federation"):
        lock("federation", "imports")
        if new_rules := select_new(rules):
            source = RuleImport.objects.create(file_name=file_name, moderator=moderator)
            for rule in new_rules:
                rule.source = source
            DomainRule.objects.bulk_create(new_rules, batch_size=1000, ignore_conflicts=True)
            _publish("set_domain", new_rules, moderator)
    return len(new_rules)


def undo_import(import_id: int, *, moderator: str) -> None:
    with atomic("federation"):
        lift_rules(DomainRule.objects.filter(source_id=import_id), moderator=moderator)
        RuleImport.objects.filter(id=import_id).delete()


def _publish(kind: str, rules: Sequence[DomainRule], moderator: str) -> None:
    now = timezone.now()
    log_events = [
        DomainsModerated(id=new_id(), moderator=moderator, kind=kind, rules=tuple(batch), at=now)
        for batch in batched(map(_describe, rules), _RULES_PER_EVENT)
    ]
    outbox.publish(*log_events, RulesSliced(at=now), service="federation")


def _describe(rule: DomainRule) -> str:
    flags = (label for name, label in _FLAGS.items() if getattr(rule, name))
    with in_english():
        return f"{rule.domain}: {', '.join([rule.get_severity_display().lower(), *flags])}"
