"""The grid on a profile's Media tab."""

import re
from typing import Any

import pytest
from django.test import Client

from accounts.models import User
from common.http.pagination import DEFAULT_LIMIT
from grpc_services.clients.tweets import Tweet
from tests.support.features.uploads import make_image
from tweets.services import post_tweet


def post(user: User, *attachments: dict[str, Any], **options: Any) -> Tweet:
    ids = [make_image(user.id, alt="a lake", **values).id for values in attachments or [{}]]
    return post_tweet(user_id=user.id, media_ids=ids, content="", **options)


def tiles(html: str) -> list[str]:
    return re.findall(r'<a class="tile.*?</a>', html)


@pytest.mark.parametrize(
    ("attachments", "label", "opens_viewer"),
    [
        ([{}, {}], "2 pictures", True),
        ([{"kind": "video", "duration": 64.2}], "1:05", False),
        ([{"kind": "gif"}], "GIF", False),
    ],
)
def test_each_tweet_has_one_tile_that_links_to_it(
    alice: User, attachments: list[dict[str, Any]], label: str, opens_viewer: bool
) -> None:
    tweet = post(alice, *attachments)

    [tile] = tiles(Client().get("/@alice/media").text)

    assert f'href="/@alice/{tweet.id}"' in tile
    assert tweet.media[0].preview_url in tile
    assert label in tile
    assert ("data-view" in tile) is opens_viewer


@pytest.mark.parametrize(
    ("options", "label"),
    [
        ({"sensitive": True}, "Sensitive media"),
        ({"content_warning": "<Deep>"}, "&lt;Deep&gt;"),
    ],
)
def test_a_covered_tile_shows_only_its_reason(
    alice: User, options: dict[str, Any], label: str
) -> None:
    post(alice, **options)

    [tile] = tiles(Client().get("/@alice/media").text)

    assert label in tile
    assert not re.search("/media/files/|a lake|data-view", tile)


@pytest.mark.parametrize("headers", [{}, {"HX-Request": "true"}])
def test_the_next_page_continues_the_grid(alice: User, headers: dict[str, str]) -> None:
    oldest, *_ = [post(alice) for _ in range(DEFAULT_LIMIT + 1)]
    [next_url] = re.findall(r'class="next" href="(.*?)"', Client().get("/@alice/media").text)

    [tile] = tiles(Client().get(next_url, headers=headers).text)

    assert str(oldest.id) in tile
