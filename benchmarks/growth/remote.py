"""Sends the requests of a remote person, and applies her activities without any connection."""

import json
import sys
from collections.abc import Callable
from contextlib import closing
from functools import partial
from typing import Any

from django.conf import settings
from django.test import Client

from benchmarks import activities
from common.fediverse.ids import MEDIA_TYPE
from common.outgoing import client as outgoing
from federation.models import Incoming, Refusal
from federation.protocol import signatures
from federation.services.inbox import receiving
from federation.services.runner import Runner

PERSON = "dora"
ENVIRONMENT = {
    "FEDERATION": "open",
    "SITE_URL": "https://our.example",
    "OUTGOING_ALLOW": "127.0.0.21",
}


def prepare_request(actor_uri: str, method: str, path: str, text: str) -> Callable[[], Any]:
    body = b""
    if text:
        values = json.loads(text)
        object = values.get("object") or activities.build_note(actor_uri, "Hello") | values["note"]
        body = json.dumps(activities.build_activity(actor_uri, values["type"], object)).encode()
    url = settings.SITE_URL + path
    headers = signatures.sign(activities.get_key(), f"{actor_uri}#main-key", url, body or None)
    return partial(Client().generic, method, path, body, MEDIA_TYPE, headers=headers)


def receive_all() -> None:
    if Incoming.objects.exists():
        with closing(outgoing.Client(may_connect=lambda ip, port: False)) as client:
            runner = Runner(receiving.WORK, client)
            while runner.step():
                pass


def check_all_applied() -> None:
    refusals = list(Refusal.objects.exclude(reason="unwanted", count=1))  # remote.sql writes those
    if refusals or Incoming.objects.exists():
        sys.exit(f"an activity was not applied: {refusals}")
