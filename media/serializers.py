"""The bodies and responses of the media service's operations."""

from typing import Any

from django.utils.translation import gettext_lazy
from rest_framework import serializers

from common.http.multipart import FileField
from common.http.serializers import OptionField, StrictSerializer, TextField
from common.limits.media import MAX_ALT_LENGTH
from common.text.length import MAX_CHARACTERS
from hydration.shapes.tweets import AttachmentSerializer, LinkPreviewSerializer
from media.services.claims import FIELD_BY_PURPOSE


class CoordinateField(serializers.FloatField):
    """Accepts JSON's numbers only."""

    default_error_messages = {  # noqa: RUF012
        "required": gettext_lazy("is required"),
        "null": "must not be null",
        "wrong_type": gettext_lazy("must be a number"),
        "min_value": gettext_lazy("must be {min_value} or more"),
        "max_value": gettext_lazy("must be {max_value} or less"),
    }

    def to_internal_value(self, data: Any) -> float:
        if isinstance(data, bool) or not isinstance(data, int | float):
            self.fail("wrong_type")
        return super().to_internal_value(data)


class FocusBody(StrictSerializer):
    x = CoordinateField(min_value=-1, max_value=1, help_text="from left to right")
    y = CoordinateField(min_value=-1, max_value=1, help_text="from bottom to top")


class _Described(StrictSerializer):
    alt = TextField(
        required=False,
        allow_blank=True,
        max_length=MAX_ALT_LENGTH,
        help_text="a description for people who can't see it",
    )


class UploadBody(_Described):
    file = FileField(help_text="its content decides its type")
    file_name = TextField(
        required=False,
        max_length=1000,
        help_text="the name of a document or sound; by default, that of the file in the form",
    )
    purpose = OptionField(list(FIELD_BY_PURPOSE), required=False, help_text="tweet by default")
    crop = TextField(
        required=False,
        allow_blank=True,
        max_length=100,
        help_text="of an avatar or header: left,top,width,height as fractions of the upright image",
    )


class MediaBody(_Described):
    focus = FocusBody(required=False, help_text="the point that stays visible in a crop")


class UploadSerializer(AttachmentSerializer):
    def get_fields(self) -> dict[str, Any]:
        until_ready = "a path on this site; null until the upload is ready"
        return super().get_fields() | {
            "url": serializers.CharField(allow_null=True, help_text=until_ready),
            "preview_url": serializers.CharField(allow_null=True, help_text=until_ready),
            "state": serializers.ChoiceField(["processing", "ready", "failed"]),
            "error": serializers.CharField(allow_null=True, help_text="why it failed"),
        }


class MediaAnswer(serializers.Serializer[Any]):
    media = UploadSerializer()


class LinkPreviewBody(StrictSerializer):
    content = TextField(max_length=MAX_CHARACTERS, help_text="the text of a tweet, or only a link")


class LinkPreviewAnswer(serializers.Serializer[Any]):
    state = serializers.CharField(help_text="waiting, ready, or none if the text gets no preview")
    link_preview = LinkPreviewSerializer(allow_null=True, help_text="null unless it is ready")


class MediaIdQuery(serializers.Serializer[Any]):
    media_id = TextField()
