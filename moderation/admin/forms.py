"""The forms of the queue."""

from typing import Any

from django import forms
from django.http import HttpRequest

from common.ids import MAX_ID
from common.text.lines import with_lf
from moderation.models import MAX_TEXT, Kind, Reason
from moderation.permissions import Moderator

CHOICES = {
    Kind.DISMISS: "Dismiss the reports. The person is not told.",
    Kind.WARN: "Warn.",
    Kind.SENSITIVE: "Mark the tweets as sensitive.",
    Kind.LIMIT: "Hide the account from search, trends and public lists.",
    Kind.SUSPEND: "Suspend the account.",
    Kind.REMOVE: "Remove the tweets. This cannot be undone.",
}


def moderator_of(request: HttpRequest) -> Moderator:
    user = request.user
    assert user.is_authenticated  # by the admin site
    return Moderator(
        id=user.pk,
        username=user.get_username(),
        is_superuser=user.is_superuser,
        permissions=user.get_all_permissions(),
    )


class _TextField(forms.CharField):
    """Counts a line break as one character, as browsers do."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(max_length=MAX_TEXT, widget=forms.Textarea({"rows": 3}), **kwargs)

    def to_python(self, value: Any) -> str:
        return with_lf(super().to_python(value) or "")


class DecisionForm(forms.Form):
    kind = forms.ChoiceField(
        label="Action", choices=list(CHOICES.items()), widget=forms.RadioSelect
    )
    reason = forms.ChoiceField(choices=Reason.choices)
    explanation = _TextField(
        required=False,
        help_text="The person reads the reason and this text, but not your name. Name no reporter.",
    )
    seen = forms.IntegerField(min_value=0, max_value=MAX_ID, widget=forms.HiddenInput)


class NoteForm(forms.Form):
    text = _TextField(label="New note")


class OpeningForm(forms.Form):
    reason = _TextField(help_text="Moderators read it in the log.")
    since = forms.DateField(
        label="First day",
        required=False,
        widget=forms.DateInput({"type": "date"}),
        help_text="In UTC. Leave it empty to begin with the oldest message.",
    )
    after_id = forms.IntegerField(
        required=False, min_value=0, max_value=MAX_ID, widget=forms.HiddenInput
    )
