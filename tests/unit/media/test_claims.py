"""Claims, and the pruning of what nobody uses."""

import os
from functools import partial
from io import BytesIO

import pytest
from django.core.files.storage import default_storage
from rest_framework.test import APIClient

from accounts.models import User
from common.errors import Invalid
from grpc_services.clients import media as media_client
from media import files
from media.models import Media, State
from media.services import pruning
from tests.support.features.uploads import (
    make_image,
    pass_a_day,
    post_image,
    prune,
    stored_keys,
)
from tests.support.fixture_types import Drain


@pytest.mark.core
def test_a_claim_refuses_what_a_tweet_cannot_have(alice: User, bob: User) -> None:
    own = partial(make_image, alice.id)
    refused = {
        "no such upload": [own(), make_image(bob.id)],
        "twice": [own()] * 2,
        "purpose tweet": [own(purpose="avatar")],
        "still being processed": [own(state=State.PROCESSING)],
        "a video": [own(), own(kind="video")],
        "at most 10": [own() for _ in range(11)],
    }
    for problem, rows in refused.items():
        with pytest.raises(Invalid, match=f"media_ids: .*{problem}"):
            media_client.claim([one.id for one in rows], owner_id=alice.id, purpose="tweet")


@pytest.mark.core
def test_only_unused_uploads_go_after_a_day(author: APIClient, alice: User) -> None:
    posted, late, crashed, _unused = (make_image(alice.id) for _ in range(4))
    avatar = make_image(alice.id, purpose="avatar")
    post_image(author, posted)
    author.patch("/users/me", {"avatar_id": str(avatar.id)})
    Media.objects.update(claimed_at=None)  # as if they had written after the claim expired
    media_client.claim([crashed.id], owner_id=alice.id, purpose="tweet")
    pass_a_day()
    media_client.claim([late.id], owner_id=alice.id, purpose="tweet")
    kept = {posted, avatar, late, make_image(alice.id)}
    prune()
    assert set(Media.objects.all()) == kept
    assert stored_keys() == {key for one in kept for key in one.storage_keys}


def test_a_deleted_tweets_picture_goes_a_day_later(
    author: APIClient, alice: User, drain: Drain
) -> None:
    tweet = post_image(author, make_image(alice.id))
    pass_a_day()
    prune()
    author.delete(f"/tweet/{tweet['id']}")
    drain()
    prune()
    assert stored_keys()
    pass_a_day()
    prune()
    assert not stored_keys()


def test_the_upload_of_a_crashed_request_is_deleted(alice: User) -> None:
    old, waiting, new = (files.save(f"uploads/{name}", BytesIO(b"x")) for name in "abc")
    make_image(alice.id, state=State.PROCESSING, upload_key=waiting)
    for key in (old, waiting):
        os.utime(default_storage.path(key), (0, 0))
    pruning.delete_abandoned()
    assert set(files.iter_keys("uploads")) == {waiting, new}
