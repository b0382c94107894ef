"""The form for the site's name, logo and colour."""

import re
from typing import Any, ClassVar

from django import forms
from django.conf import settings
from django.core.validators import RegexValidator

from accounts.models import SiteProfile
from common.limits.media import MAX_LOGO_BYTES, MEGABYTE
from common.site import profile
from common.site.palette import COLOUR_PATTERN
from common.text.invisible import is_invisible

_MAX_LOGO_SIZE = f"{MAX_LOGO_BYTES // MEGABYTE} MB"


class LineField(forms.CharField):
    default_validators = [  # noqa: RUF012 Django declares it as an instance variable
        RegexValidator(
            r"[\x00-\x1f\x7f-\x9f\u2028\u2029]",
            "Enter one line of text, without control characters.",
            inverse_match=True,
        )
    ]

    def to_python(self, value: Any) -> str:
        text = super().to_python(value)
        return text if text and not is_invisible(text) else ""


class ParagraphField(LineField):
    def to_python(self, value: Any) -> str:
        return " ".join(super().to_python(value).split())


class ColourField(forms.CharField):
    """Accepts `#ffcc00`, and also `FFCC00` and `#fc0`."""

    def to_python(self, value: Any) -> str:
        if not (text := super().to_python(value)):
            return ""
        digits = text.lower().removeprefix("#")
        colour = "#" + ("".join(digit * 2 for digit in digits) if len(digits) == 3 else digits)
        if not re.fullmatch(COLOUR_PATTERN, colour):
            raise forms.ValidationError("Enter the colour in hexadecimal, such as #ffcc00.")
        return colour


class SiteProfileForm(forms.ModelForm):  # type: ignore[type-arg]
    logo = forms.FileField(
        required=False,
        widget=forms.FileInput({"accept": "image/png,image/jpeg,image/webp"}),
        help_text=f"A PNG, JPEG or WebP of up to {_MAX_LOGO_SIZE}. A square of 512 pixels or more "
        "works best. Transparent parts become white.",
    )
    removes_logo = forms.BooleanField(required=False, label="Remove the logo")
    field_order = ("name", "logo", "removes_logo", "accent")

    class Meta:
        model = SiteProfile
        fields = ("name", "accent", "headline", "description")
        field_classes: ClassVar = {
            "name": LineField,
            "accent": ColourField,
            "headline": LineField,
            "description": ParagraphField,
        }
        labels: ClassVar = {"accent": "Colour"}
        widgets: ClassVar = {
            "name": forms.TextInput({"placeholder": settings.SITE_NAME}),
            "accent": forms.TextInput({"placeholder": profile.DEFAULT_ACCENT, "data-colour": ""}),
            "headline": forms.TextInput({"placeholder": profile.DEFAULT_HEADLINE}),
            "description": forms.Textarea({"rows": 3}),
        }
        help_texts: ClassVar = {
            "name": "Pages, e-mails and apps show it.",
            "accent": "Links and buttons use it. Each theme darkens or lightens it until text is "
            "readable.",
            "headline": "The heading of the front page.",
            "description": "The front page, apps and previews of shared links show it.",
        }

    def clean_logo(self) -> bytes | None:
        file = self.cleaned_data["logo"]
        if file and file.size > MAX_LOGO_BYTES:
            raise forms.ValidationError(
                f"The logo is too large: it may have {_MAX_LOGO_SIZE} at most."
            )
        return file.read() if file else None
