"""The forms of the moderation queue in the admin."""

from collections.abc import Collection
from datetime import timedelta
from typing import Any

from django import forms
from django.http import HttpRequest
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from common.admin import MultilineField
from common.ids import MAX_ID
from moderation.models import MAX_TEXT_LENGTH, Action, Kind, Reason
from moderation.permissions import Moderator
from moderation.services import deciding

# A key can combine several kinds of action, separated by spaces.
CHOICES = {
    Kind.DISMISS: gettext_lazy("Dismiss the reports. The person is not told."),
    Kind.WARN: gettext_lazy("Warn."),
    Kind.SENSITIVE: gettext_lazy("Mark the posts as sensitive."),
    Kind.REMOVE_PREVIEW: gettext_lazy(
        "Remove the link previews. New posts with these links get none."
    ),
    Kind.LIMIT: gettext_lazy("Hide the account from search, trends and public lists."),
    Kind.SUSPEND: gettext_lazy("Suspend the account."),
    Kind.REMOVE: gettext_lazy("Remove the posts. This cannot be undone."),
    f"{Kind.REMOVE} {Kind.SUSPEND}": (
        gettext_lazy("Remove the posts and suspend the account. Only the suspension can be undone.")
    ),
}
_REASONS = {reason: gettext_lazy(label) for reason, label in Reason.choices}
_DURATIONS = {
    "": gettext_lazy("Until a moderator undoes it"),
    "1": gettext_lazy("1 day"),
    "3": gettext_lazy("3 days"),
    "7": gettext_lazy("1 week"),
    "30": gettext_lazy("30 days"),
    "365": gettext_lazy("1 year"),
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
        label=gettext_lazy("Action"), choices=list(CHOICES.items()), widget=forms.RadioSelect
    )
    reason = forms.ChoiceField(
        label=gettext_lazy("Reason"),
        choices=[("", gettext_lazy("Choose a reason")), *_REASONS.items()],
        required=False,
    )
    duration = forms.TypedChoiceField(
        label=gettext_lazy("Suspend or hide for"),
        choices=list(_DURATIONS.items()),
        coerce=lambda days: timedelta(days=int(days)),
        empty_value=None,
        required=False,
    )
    explanation = _TextField(
        label=gettext_lazy("Explanation"),
        required=False,
        help_text=gettext_lazy(
            "The person reads the reason and this text, but not your name. Name no reporter."
        ),
    )
    seen = forms.IntegerField(min_value=0, max_value=MAX_ID, widget=forms.HiddenInput)

    def clean_reason(self) -> str:
        """Requires a reason except for a dismissal, which the user never sees."""
        reason: str = self.cleaned_data["reason"]
        if not reason and self.cleaned_data.get("kind") != Kind.DISMISS:
            raise forms.ValidationError(_("Choose a reason. The person reads it."))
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
    text = _TextField(label=gettext_lazy("New note"))


class OpenMessagesForm(forms.Form):
    reason = _TextField(
        label=gettext_lazy("Reason"), help_text=gettext_lazy("Moderators read it in the log.")
    )
    since = forms.DateField(
        label=gettext_lazy("First day"),
        required=False,
        widget=forms.DateInput({"type": "date"}),
        help_text=gettext_lazy("Leave it empty to begin with the oldest message."),
    )
    after_id = forms.IntegerField(
        required=False, min_value=0, max_value=MAX_ID, widget=forms.HiddenInput
    )
