"""The page of one reported user: evidence, reports, decisions, appeals and notes."""

from typing import Any

from django.contrib import messages
from django.db.models import BooleanField, ExpressionWrapper, F, Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from common.errors import Invalid, ServiceError
from common.ids import new_id, parse_id
from common.languages import format_number
from grpc_services.clients import enforcement
from moderation import permissions, selectors
from moderation.admin.evidence import read_evidence
from moderation.admin.forms import AppealForm, DecisionForm, NoteForm, moderator_of
from moderation.models import MAX_TEXT_LENGTH, OPEN_APPEAL, REMOVAL_KINDS, Action, Case
from moderation.services import deciding

# The page shows at most this many reports, and as many actions and notes.
_MAX_ROWS = 100


def respond(request: HttpRequest, object_id: str, context: dict[str, Any]) -> HttpResponse:
    """Serves a case's page, even if nobody has reported the account.

    The query parameter `tweet` preselects a tweet.
    """
    user_id, loaded_at_id = parse_id(object_id) or 0, new_id()
    account_status = enforcement.get_standings([user_id]).get(user_id)
    case = Case.objects.filter(id=user_id).first()
    if case is None and account_status:
        case = Case(id=user_id, username=account_status.username)
    if case is None or not permissions.read_case.allows(moderator_of(request), user_id=user_id):
        raise Http404

    data = request.POST.copy()
    initial = {"seen": loaded_at_id, "reason": _suggest_reason(case)}
    form = DecisionForm(data if "decide" in data else None, initial=initial)
    note_form = NoteForm(data if "note" in data else None)
    selection = data.getlist("tweets") if form.is_bound else request.GET.getlist("tweet")[:1]
    selected_ids = [id for id in map(parse_id, selection) if id]
    try:
        if _submit(request, case, form, note_form, selected_ids):
            return redirect(request.path)
    except ServiceError as error:
        messages.error(request, f"{capfirst(error.message)}.")
    data["seen"] = str(loaded_at_id)  # a refused form is shown again with current data

    context |= {
        "standing": account_status,
        "form": form,
        "note_form": note_form,
        "chosen": selected_ids,
    }
    context["typed_response"] = data.get("response", "")
    return render(
        request, "moderation/case.html", context | _build_context(request, case, selected_ids)
    )


def _suggest_reason(case: Case) -> str:
    """Returns the open reports' most common reason, or else the last action's reason, if any."""
    actions = selectors.actions_visible_to(case.id).filter(Q(has_reason=True)).order_by("-id")
    return case.main_reason or actions.values_list("reason", flat=True).first() or ""


def add_confirmation(request: HttpRequest, case: Case, action: Action) -> None:
    if action.undone_at:
        text = _("Undone for %(name)s: %(decision)s.")
    else:
        text = _("Done for %(name)s: %(decision)s.")
    text %= {"name": case, "decision": action}
    if action.due_at:
        delay = _("It takes effect when a service that is down is back.")
        messages.warning(request, f"{text} {delay}")
    else:
        messages.success(request, text)


def _submit(
    request: HttpRequest,
    case: Case,
    form: DecisionForm,
    note_form: NoteForm,
    selected_ids: list[int],
) -> bool:
    """Processes the form or button that was submitted. Returns whether any was valid."""
    moderator = moderator_of(request)
    if form.is_valid():
        for action in form.apply(moderator, case.id, selected_ids):
            add_confirmation(request, case, action)
    elif note_form.is_valid():
        deciding.write_note(moderator, case, note_form.cleaned_data["text"])
        messages.success(request, _("The note is saved."))
    elif id := parse_id(request.POST.get("undo", "")):
        add_confirmation(request, case, deciding.undo(moderator, user_id=case.id, action_id=id))
    elif id := parse_id(request.POST.get("grant") or request.POST.get("uphold", "")):
        _decide_appeal(request, case, id)
    else:
        return False
    return True


def _decide_appeal(request: HttpRequest, case: Case, action_id: int) -> None:
    form = AppealForm(request.POST)
    if not form.is_valid():
        raise Invalid(
            _("your sentence must have at most %(limit)s characters")
            % {"limit": format_number(MAX_TEXT_LENGTH)}
        )
    moderator, response = moderator_of(request), form.cleaned_data["response"]
    if "grant" in request.POST:
        action = deciding.grant(moderator, user_id=case.id, action_id=action_id, response=response)
        add_confirmation(request, case, action)
    else:
        deciding.uphold(moderator, user_id=case.id, action_id=action_id, response=response)
        messages.success(
            request, _("The decision stays, and %(name)s is told so.") % {"name": case}
        )


def _build_context(request: HttpRequest, case: Case, selected_ids: list[int]) -> dict[str, Any]:
    knows_reporters = permissions.know_reporters.allows(moderator_of(request), user_id=case.id)
    appeals_first = ExpressionWrapper(OPEN_APPEAL, BooleanField()).desc()
    context = {
        "title": str(case),
        "case": case,
        **read_evidence(
            case.id,
            named_ids=selected_ids,
            with_messages=knows_reporters,  # a reported direct message reveals its reporter
            with_recent=request.user.has_perm("tweets.view_tweet"),
        ),
        "actions": list(
            selectors.select_actions(case.id).order_by(appeals_first, "-id")[:_MAX_ROWS]
        ),
        "final": REMOVAL_KINDS,
    }
    if not knows_reporters:
        return context
    reports = list(case.reports.order_by(F("closed_at").desc(nulls_first=True), "-id")[:_MAX_ROWS])
    reporters = enforcement.get_standings(
        {report.reporter_id for report in reports if report.reporter_id}
    )
    return context | {
        "knows_reporters": True,
        "reports": [(report, reporters.get(report.reporter_id or 0)) for report in reports],
        "notes": case.notes.order_by("-id")[:_MAX_ROWS],
    }
