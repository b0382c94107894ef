"""The forms of the moderation queue in the admin."""

from collections.abc import Collection
from datetime import timedelta
from typing import Any

from django import forms
from django.http import HttpRequest

from common.admin import MultilineField
from common.ids import MAX_ID
from moderation.models import MAX_TEXT_LENGTH, Action, Kind, Reason
from moderation.permissions import Moderator
from moderation.services import deciding

# A key can combine several kinds of action, separated by spaces.
CHOICES = {
    Kind.DISMISS: "Dismiss the reports. The person is not told.",
    Kind.WARN: "Warn.",
    Kind.SENSITIVE: "Mark the posts as sensitive.",
    Kind.REMOVE_PREVIEW: "Remove the link previews. New posts with these links get none.",
    Kind.LIMIT: "Hide the account from search, trends and public lists.",
    Kind.SUSPEND: "Suspend the account.",
    Kind.REMOVE: "Remove the posts. This cannot be undone.",
    f"{Kind.REMOVE} {Kind.SUSPEND}": (
        "Remove the posts and suspend the account. Only the suspension can be undone."
    ),
}
_DURATIONS = {
    "": "Until a moderator undoes it",
    "1": "1 day",
    "3": "3 days",
    "7": "1 week",
    "30": "30 days",
    "365": "1 year",
}


def moderator_of(request: HttpRequest) -> Moderator:
    user = request.user
    assert user.is_authenticated  # the admin site ensures it
    return Moderator(
        id=user.pk,
        username=user.get_username(),
        is_superuser=user.is_superuser,
        permissions=user.get_all_permissions(),
    )


class _TextField(MultilineField):
    def __init__(self, **kwargs: Any) -> None:
        super().__init__(
            max_length=MAX_TEXT_LENGTH, widget=forms.Textarea({"rows": 3, "dir": "auto"}), **kwargs
        )


class DecisionForm(forms.Form):
    kind = forms.ChoiceField(
        label="Action", choices=list(CHOICES.items()), widget=forms.RadioSelect
    )
    reason = forms.ChoiceField(choices=[("", "Choose a reason"), *Reason.choices], required=False)
    duration = forms.TypedChoiceField(
        label="Suspend or hide for",
        choices=list(_DURATIONS.items()),
        coerce=lambda days: timedelta(days=int(days)),
        empty_value=None,
        required=False,
    )
    explanation = _TextField(
        required=False,
        help_text="The person reads the reason and this text, but not your name. Name no reporter.",
    )
    seen = forms.IntegerField(min_value=0, max_value=MAX_ID, widget=forms.HiddenInput)

    def clean_reason(self) -> str:
        """Requires a reason except for a dismissal, which the user never sees."""
        reason: str = self.cleaned_data["reason"]
        if not reason and self.cleaned_data.get("kind") != Kind.DISMISS:
            raise forms.ValidationError("Choose a reason. The person reads it.")
        return reason or Reason.OTHER

    def apply(
        self, moderator: Moderator, user_id: int, tweet_ids: Collection[int] | None = None
    ) -> list[Action]:
        values = self.cleaned_data.copy()
        kinds = values.pop("kind").split()
        return deciding.take_actions(
            moderator, *kinds, user_id=user_id, tweet_ids=tweet_ids, **values
        )


class AppealForm(forms.Form):
    response = _TextField(required=False)


class NoteForm(forms.Form):
    text = _TextField(label="New note")


class OpenMessagesForm(forms.Form):
    reason = _TextField(help_text="Moderators read it in the log.")
    since = forms.DateField(
        label="First day",
        required=False,
        widget=forms.DateInput({"type": "date"}),
        help_text="Leave it empty to begin with the oldest message.",
    )
    after_id = forms.IntegerField(
        required=False, min_value=0, max_value=MAX_ID, widget=forms.HiddenInput
    )
