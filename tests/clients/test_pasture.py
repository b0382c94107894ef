"""Each odd post of fediverse-pasture, signed by bovine, is stored or dropped for a known reason."""

import json
from pathlib import Path

import pytest
from django.test import Client

from accounts import services as accounts
from common.fediverse.ids import user_uri
from federation.models import Refusal
from tests.clients.running import run
from tests.support.features.federating import SITE_URL, share
from tests.support.plugins.programs import require_program
from tests.support.servers.peers import ACTIVITY_JSON, serve_json
from tweets.models import Tweet

pytestmark = [pytest.mark.long, pytest.mark.django_db]

NUM_INPUTS = 322
DROPPED = {
    "html_bad 6": "empty",  # It has only a script.
    "html_tags 27": "empty",  # It has only a script.
    "necessary_properties 2": "malformed",  # It has no id.
    "necessary_properties 4": "wrong_origin",  # It has no author.
    "necessary_properties 5": "unsupported",  # It has no type.
    "object_types 3": "unsupported",  # Document
    "object_types 8": "unsupported",  # Place
    "object_types 9": "unsupported",  # Profile
    "object_types 10": "unsupported",  # Relationship
    "object_types 11": "unsupported",  # Tombstone
    "object_types 15": "unsupported",  # It has no type.
}
TEXTS = {
    "attachments 10": "Recipe\nURL",
    "hashtags 8": "tag '#CamelCase'",
    "hashtags 14": "broken url parameter\n\n#test",
    "html_tags 30": "Audio\nhttps://HOST/assets/cow_moo.mp3",
    "object_types 1": "name\n\nsummary\nURL",
}


@pytest.fixture
def requests(fediverse, peer, alice, tmp_path):
    """The signed requests by name. alice has asked to follow their actor, whom the peer serves."""
    python, script = (
        require_program("pasture") / "bin/python",
        Path(__file__).with_name("pasture.py"),
    )
    arguments = (peer.host, user_uri(share(alice).id), f"{SITE_URL}/ap/inbox")
    status, output = run([python, "-W", "ignore", script, *arguments], tmp_path)
    assert status == 0, output
    actor, requests = json.loads(output).values()
    peer.routes["/actor"] = serve_json(actor)
    peer.add_webfinger("actor", actor["id"])
    accounts.follow(follower_id=alice.id, following_id=fediverse.look_up(actor["id"]).result_id)
    fediverse.run()
    return requests


def test_each_post_is_stored_or_dropped_for_a_listed_reason(fediverse, peer, requests):
    texts, dropped = {}, {}

    for name, request in requests.items():
        Refusal.objects.all().delete()
        response = Client().post(
            "/ap/inbox", request["body"], ACTIVITY_JSON, headers=request["headers"]
        )
        assert response.status_code == 202, name
        fediverse.run()
        uri = json.loads(request["body"])["object"].get("id")
        if tweet := Tweet.objects.filter(uri=uri).first():
            texts[name] = tweet.content.replace(uri, "URL").replace(peer.host, "HOST")
        else:
            dropped[name] = " ".join(Refusal.objects.values_list("reason", flat=True))

    assert dropped == DROPPED
    assert len(texts) == NUM_INPUTS - len(DROPPED)
    assert {name: texts[name] for name in TEXTS} == TEXTS
