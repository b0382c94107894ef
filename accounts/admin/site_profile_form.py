"""The form for the site's name, logo and colour."""

import re
from typing import Any, ClassVar

from django import forms
from django.conf import settings
from django.core.validators import RegexValidator
from django.utils.text import format_lazy
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from accounts.models import SiteProfile
from common.limits.media import MAX_LOGO_BYTES, MEGABYTE
from common.site import profile
from common.site.palette import COLOUR_PATTERN
from common.text.invisible import is_invisible

_MAX_LOGO_MB = MAX_LOGO_BYTES // MEGABYTE


class LineField(forms.CharField):
    default_validators = [  # noqa: RUF012 Django declares it as an instance variable
        RegexValidator(
            r"[\x00-\x1f\x7f-\x9f\u2028\u2029]",
            gettext_lazy("Enter one line of text, without control characters."),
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
            raise forms.ValidationError(_("Enter the colour in hexadecimal, such as #ffcc00."))
        return colour


class SiteProfileForm(forms.ModelForm):  # type: ignore[type-arg]
    logo = forms.FileField(
        label=gettext_lazy("Logo"),
        required=False,
        widget=forms.FileInput({"accept": "image/png,image/jpeg,image/webp"}),
        help_text=format_lazy(
            gettext_lazy(
                "A PNG, JPEG or WebP of up to {limit} MB. A square of 512 pixels or more works "
                "best. Transparent parts become white."
            ),
            limit=_MAX_LOGO_MB,
        ),
    )
    removes_logo = forms.BooleanField(required=False, label=gettext_lazy("Remove the logo"))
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
        labels: ClassVar = {"accent": gettext_lazy("Colour")}
        widgets: ClassVar = {
            "name": forms.TextInput({"placeholder": settings.SITE_NAME, "dir": "auto"}),
            "accent": forms.TextInput(
                {
                    "placeholder": profile.DEFAULT_ACCENT,
                    "data-colour": gettext_lazy("Pick a colour"),
                }
            ),
            "headline": forms.TextInput(
                {"placeholder": gettext_lazy(profile.DEFAULT_HEADLINE), "dir": "auto"}
            ),
            "description": forms.Textarea({"rows": 3, "dir": "auto"}),
        }
        help_texts: ClassVar = {
            "name": gettext_lazy("Pages, e-mails and apps show it."),
            "accent": gettext_lazy(
                "Links and buttons use it. Each theme darkens or lightens it until text is "
                "readable."
            ),
            "headline": gettext_lazy("The heading of the front page."),
            "description": gettext_lazy(
                "The front page, apps and previews of shared links show it."
            ),
        }

    def clean_logo(self) -> bytes | None:
        file = self.cleaned_data["logo"]
        if file and file.size > MAX_LOGO_BYTES:
            raise forms.ValidationError(
                _("The logo is too large: it may have %(limit)s MB at most.")
                % {"limit": _MAX_LOGO_MB}
            )
        return file.read() if file else None
