"""Prints an actor, and a signed request for each input of fediverse-pasture, as JSON.

It runs in pasture's own venv, and opens no connection.
"""

import asyncio
import json
import re
import sys

from bovine.activitystreams import Actor
from bovine.clients.signed_http import SignedHttpClient
from bovine.crypto import generate_rsa_public_private_key
from fediverse_pasture.runner import ActivitySender
from fediverse_pasture_inputs import available

# The namespace of ActivityStreams is a name, which nobody requests.
_ORIGIN_PATTERN = re.compile(r"https?://(?!www\.w3\.org/ns/activitystreams)[\w.:-]+")
_HANDLE_HOST_PATTERN = re.compile(r"(?<=\w@)[\w.-]+")


class Session:
    """Replaces aiohttp's session, and returns the request that bovine would send."""

    async def post(self, url, data, headers):
        return {"body": data, "headers": headers}


class Client:
    """Tells pasture where the inbox is, and has bovine sign the activities."""

    def __init__(self, signer, inbox):
        self._signer, self._inbox = signer, inbox

    async def get(self, uri):
        return {"inbox": self._inbox}

    async def post(self, inbox, activity):
        return await self._signer.post(inbox, json.dumps(activity))


def move_to(host, example):
    text = _ORIGIN_PATTERN.sub(f"https://{host}", json.dumps(example))
    return json.loads(_HANDLE_HOST_PATTERN.sub(host, text))


async def main(host, recipient, inbox):
    public_key, private_key = generate_rsa_public_private_key()
    actor = Actor(
        id=f"https://{host}/actor",
        preferred_username="actor",
        inbox=f"https://{host}/inbox",
        public_key=public_key,
        public_key_name="main",
    )
    signer = SignedHttpClient(Session(), f"{actor.id}#main", private_key)
    sender = ActivitySender.for_actor(Client(signer, inbox), actor)
    requests = {}
    for group, inputs in sorted(available.items()):
        for number, example in enumerate(inputs.examples, 1):
            sender.init_create_note(lambda note, example=example: note | move_to(host, example))
            requests[f"{group} {number}"] = await sender.send(recipient)
    json.dump({"actor": actor.build(), "requests": requests}, sys.stdout)


if __name__ == "__main__":
    asyncio.run(main(*sys.argv[1:]))
