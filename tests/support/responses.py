"""Assertions on responses, and on the events that a request published."""

from typing import Any

from rest_framework import serializers

from common.database.transactions import aliases
from hydration.shapes.tweets import AttachmentSerializer, LinkPreviewSerializer, PollSerializer
from hydration.shapes.users import ProfileFieldSerializer
from messaging.models import OutboxEvent


def assert_refused(response: Any, status: int, *fields: str) -> None:
    """Asserts that the response is an error with this status, about exactly these fields."""
    assert response.status_code == status, response.content
    body = response.json()
    assert set(body) == {"error"}
    assert set(body["error"]) == {"code", "message", "fields"}
    assert set(body["error"]["fields"]) == set(fields), body


def assert_shaped(value: Any, shape: Any) -> None:
    """Asserts recursively that the value has all required fields and no unknown fields."""
    if isinstance(shape, serializers.ListSerializer):
        may_be_empty = isinstance(shape.child, ProfileFieldSerializer | AttachmentSerializer)
        assert value or may_be_empty, "an empty list proves nothing"
        for item in value:
            assert_shaped(item, shape.child)
        return
    if value is None and isinstance(shape, PollSerializer | LinkPreviewSerializer):
        return
    assert isinstance(shape, serializers.Serializer)
    assert set(value) <= set(shape.fields)
    assert {name for name, field in shape.fields.items() if field.required} <= set(value)
    for name, field in shape.fields.items():
        if isinstance(field, serializers.BaseSerializer) and name in value:
            assert_shaped(value[name], field)


def published() -> list[str]:
    """Returns the routing keys of all events in the outbox, oldest first."""
    events = [row for using in aliases() for row in OutboxEvent.objects.using(using).all()]
    return [event.routing_key for event in sorted(events, key=lambda event: event.id)]
