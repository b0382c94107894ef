"""A stored activity keeps the time at which its request was signed."""

import json
import time
from datetime import UTC, datetime

import pytest
from django.test import Client

from common.fediverse.ids import user_uri
from federation.models import Incoming, Unverified
from federation.services.inbox import verifying
from federation.services.runner import Runner
from tests.support.servers.peers import ACTIVITY_JSON
from tests.unit.federation.protocol.test_signatures import POST, cavage, rfc9421, with_headers


def by_date(request, seconds, **options):
    date = f"{datetime.fromtimestamp(seconds, UTC):%a, %d %b %Y %H:%M:%S} GMT"
    return cavage(with_headers(request, {"date": date}), created=seconds + 60, **options)


def by_created(request, seconds, **options):
    covers = "(request-target) host date (created) digest"
    return cavage(request, covers=covers, created=seconds, **options)


def by_rfc9421(request, seconds, **options):
    return rfc9421(request, created=seconds, **options)


@pytest.mark.parametrize("sign", [by_date, by_created, by_rfc9421])
@pytest.mark.parametrize("is_pooled", [False, True], ids=["known key", "unknown key"])
def test_an_activity_keeps_its_signed_time(fediverse, alice, dora, sign, is_pooled):
    if not is_pooled:
        fediverse.follow(dora, alice)
    seconds = int(time.time()) - 600
    body = json.dumps(dora.activity("Follow", user_uri(alice.id))).encode()
    request = sign(POST._replace(body=body), seconds, key_uri=dora.key_uri)

    Client().post(request.target, body, ACTIVITY_JSON, headers=request.headers)
    assert Unverified.objects.exists() is is_pooled
    verifier = Runner(verifying.WORK, fediverse.client)
    while verifier.step():
        pass

    assert Incoming.objects.get().signed_at == datetime.fromtimestamp(seconds, UTC)
