"""Checks that moderators' actions are in effect, and that deleted accounts are forgotten."""

from collections.abc import Collection, Iterator, Sequence

from accounts.models import Restriction, User
from accounts.selectors import find_deleted_user_ids
from media.models import LinkBan, Media, State
from moderation.models import TWEET_KINDS, Action, Case, Kind, Report
from moderation.services.enforcing import enforce
from moderation.services.pruning import forget_user
from tweets.models import SensitiveMark, Tweet
from upkeep.auditing.checks import Check, CheckedPage, Finding, pages

PAGE_SIZE = 1000
# Pages of actions are small, because each action may refer to a thousand tweets.
_ACTION_PAGE_SIZE = 25
_NO_EFFECT = "differs from its effect"
_DELETED_USER_REMAINS = "is deleted but has a case or is a reporter"


def find() -> Iterator[CheckedPage]:
    for actions in pages(
        Action.objects.exclude(kind__in=(Kind.DISMISS, Kind.WARN)), _ACTION_PAGE_SIZE
    ):
        yield CheckedPage(len(actions), _compare(actions))
    for cases in pages(Case.objects.all(), PAGE_SIZE):
        yield CheckedPage(0, _find_deleted_users({case.id for case in cases}))
    for reports in pages(Report.objects.only("reporter_id"), PAGE_SIZE):
        yield CheckedPage(
            0, _find_deleted_users({report.reporter_id for report in reports if report.reporter_id})
        )


def recheck(findings: Sequence[Finding]) -> list[Finding]:
    current_findings = _find_deleted_users(
        {finding.id for finding in findings if finding.problem == _DELETED_USER_REMAINS}
    )
    for actions in pages(
        Action.objects.filter(id__in=[finding.id for finding in findings]), _ACTION_PAGE_SIZE
    ):
        current_findings += _compare(actions)
    return current_findings


def repair(findings: Sequence[Finding]) -> None:
    for finding in findings:
        if finding.problem == _DELETED_USER_REMAINS:
            forget_user(finding.id)
        elif action := Action.objects.filter(id=finding.id).first():
            enforce(action)


def _compare(actions: Collection[Action]) -> list[Finding]:
    users = User.objects.in_bulk({action.case_id for action in actions})
    tweet_ids = {id for action in actions if action.kind in TWEET_KINDS for id in action.tweet_ids}
    sensitive_by_id = dict(Tweet.objects.filter(id__in=tweet_ids).values_list("id", "sensitive"))
    tweets_with_preview = Tweet.objects.filter(id__in=tweet_ids).exclude(link_preview="")
    ids_with_preview = set(tweets_with_preview.values_list("id", flat=True))
    marks = SensitiveMark.objects.filter(tweet_id__in=sensitive_by_id, is_lifted=False)
    restrictions = Restriction.objects.filter(user_id__in=users, is_lifted=False)
    uploads = Media.objects.filter(
        id__in={id for action in actions for id in action.media_ids or ()}
    )
    remaining_media_ids = set(uploads.exclude(state=State.REMOVED).values_list("id", flat=True))
    keys = {key for action in actions for key in action.link_keys or ()}
    bans = LinkBan.objects.filter(key__in=keys, is_lifted=False)
    ban_action_ids = set(bans.values_list("action_id", flat=True))
    active_action_ids = {
        *ban_action_ids,
        *marks.values_list("action_id", flat=True),
        *restrictions.values_list("id", flat=True),
    }

    def is_right(action: Action, user: User) -> bool:
        if action.is_lifted:
            return action.id not in active_action_ids
        has_effect: dict[str, bool] = {
            Kind.SUSPEND: not user.is_active,
            Kind.LIMIT: user.limited,
            Kind.SENSITIVE: all(sensitive_by_id.get(id, True) for id in action.tweet_ids),
            Kind.REMOVE_PREVIEW: action.id in ban_action_ids
            and ids_with_preview.isdisjoint(action.tweet_ids),
            Kind.REMOVE: sensitive_by_id.keys().isdisjoint(action.tweet_ids),
        }
        return has_effect.get(action.kind, True) and remaining_media_ids.isdisjoint(
            action.media_ids or ()
        )

    return [
        Finding(f"action {action.id}", _NO_EFFECT, action.id)
        for action in actions
        if action.case_id in users and not is_right(action, users[action.case_id])
    ]


def _find_deleted_users(user_ids: Collection[int]) -> list[Finding]:
    deleted_ids = find_deleted_user_ids(user_ids)
    case_ids = Case.objects.filter(id__in=deleted_ids, is_deleted=False).values_list(
        "id", flat=True
    )
    reporter_ids = Report.objects.filter(reporter_id__in=deleted_ids).values_list(
        "reporter_id", flat=True
    )
    return [
        Finding(f"user {id}", _DELETED_USER_REMAINS, id)
        for id in deleted_ids & {*case_ids, *reporter_ids}
    ]


CHECK = Check(
    name="moderation",
    unit="actions",
    find=find,
    recheck=recheck,
    repair=repair,
    waits_for=lambda _: ["moderation"],
)
