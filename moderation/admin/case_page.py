"""The page of one reported person: evidence, reports, decisions, answers and notes."""

from typing import Any

from django.contrib import messages
from django.db.models import F
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.text import capfirst

from common.errors import ServiceError
from common.ids import new_id, parse_id
from grpc_services.clients import enforcement
from moderation import permissions, selectors
from moderation.admin.forms import DecisionForm, NoteForm, moderator_of
from moderation.models import FINAL, Action, Case
from moderation.services import deciding

# The reports, actions and notes that the page shows, of each.
_SHOWN = 100
# Each has a checkbox, and Django reads 1,000 fields of a form at most.
_EVIDENCE = 500


def respond(request: HttpRequest, object_id: str, context: dict[str, Any]) -> HttpResponse:
    """Also opens for an account that nobody has reported."""
    user_id, seen = parse_id(object_id) or 0, new_id()
    standing = enforcement.get_standings([user_id]).get(user_id)
    case = Case.objects.filter(id=user_id).first()
    if case is None and standing:
        case = Case(id=user_id, username=standing.username)
    if case is None or not permissions.read_case.allows(moderator_of(request), user_id=user_id):
        raise Http404

    sent = request.POST.copy()
    initial = {"seen": seen, "reason": case.reasons.partition(",")[0]}
    form = DecisionForm(sent if "decide" in sent else None, initial=initial)
    note_form = NoteForm(sent if "note" in sent else None)
    chosen = [id for id in map(parse_id, sent.getlist("tweets")) if id]
    try:
        if _submit(request, case, form, note_form, chosen):
            return redirect(request.path)
    except ServiceError as error:
        messages.error(request, f"{capfirst(error.message)}.")
    sent["seen"] = str(seen)  # a refused form comes back on a current page

    context |= {"standing": standing, "form": form, "note_form": note_form, "chosen": chosen}
    return render(request, "moderation/case.html", context | _read(request, case))


def confirm(request: HttpRequest, case: Case, action: Action) -> None:
    text = f"{'Undone' if action.undone_at else 'Done'} for {case}: {action}."
    if action.due_at:
        messages.warning(request, f"{text} It takes effect when a service that is down is back.")
    else:
        messages.success(request, text)


def _submit(
    request: HttpRequest, case: Case, form: DecisionForm, note_form: NoteForm, chosen: list[int]
) -> bool:
    """Returns whether the request had a valid form."""
    moderator = moderator_of(request)
    if form.is_valid():
        action = deciding.act(moderator, user_id=case.id, tweet_ids=chosen, **form.cleaned_data)
        confirm(request, case, action)
    elif note_form.is_valid():
        deciding.write_note(moderator, case, note_form.cleaned_data["text"])
        messages.success(request, "The note is saved.")
    elif id := parse_id(request.POST.get("undo", "")):
        confirm(request, case, deciding.undo(moderator, user_id=case.id, action_id=id))
    elif id := parse_id(request.POST.get("uphold", "")):
        deciding.uphold(moderator, user_id=case.id, action_id=id)
        messages.success(request, f"The decision stays, and {case} is told so.")
    else:
        return False
    return True


def _read(request: HttpRequest, case: Case) -> dict[str, Any]:
    evidence = selectors.list_evidence(case.id, limit=_EVIDENCE + 1)
    answered = case.actions.filter(upheld_at=None, undone_at=None).exclude(answered_at=None)
    actions = [*answered.order_by("id")[:_SHOWN], *case.actions.order_by("-id")[:_SHOWN]]
    shown = {
        "title": str(case),
        "case": case,
        "evidence": evidence[:_EVIDENCE],
        "has_more_evidence": len(evidence) > _EVIDENCE,
        "actions": list(dict.fromkeys(actions)),
        "final": FINAL,
    }
    if not permissions.know_reporters.allows(moderator_of(request), user_id=case.id):
        # Only its readers can report a message.
        return shown | {"evidence": [one for one in evidence[:_EVIDENCE] if not one.is_message]}
    reports = list(case.reports.order_by(F("closed_at").desc(nulls_first=True), "-id")[:_SHOWN])
    reporters = enforcement.get_standings({one.reporter_id for one in reports if one.reporter_id})
    return shown | {
        "knows_reporters": True,
        "reports": [(one, reporters.get(one.reporter_id or 0)) for one in reports],
        "notes": case.notes.order_by("-id")[:_SHOWN],
    }
