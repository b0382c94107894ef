"""Pictures on pages, in previews and in RSS."""

from html import unescape
from typing import Any

import pytest
from django.test import Client

from accounts.models import User
from accounts.services import update_profile
from common.default_avatars import default_avatar_path
from grpc_services.clients.tweets import Tweet
from tests.support.features.uploads import make_image
from tests.support.fixture_types import Drain
from tests.unit.web.conftest import Visit
from tests.unit.web.test_sharing import read_preview
from tweets.services import post_tweet


def post(user: User, **options: Any) -> Tweet:
    picture = make_image(user.id, alt='"><u>lake', focus_x=1, focus_y=1)
    return post_tweet(user_id=user.id, content="", media_ids=[picture.id], **options)


def test_the_tab_shows_pictures_around_their_focus(alice: User) -> None:
    post_tweet(user_id=alice.id, content="only words")
    [picture] = post(alice).media

    html = Client().get("/@alice/media").text
    cards = Client().get("/@alice").text

    assert f'<a href="{picture.url}" data-view> <img class="x10 y0"' in cards
    assert f'<img class="x10 y0" src="{picture.preview_url}"' in html
    assert "only words" not in html
    assert "<u>" not in html + cards


@pytest.mark.parametrize("hiding", [{}, {"sensitive": True}, {"content_warning": "Deep"}])
def test_other_sites_get_only_open_pictures(alice: User, hiding: dict[str, Any]) -> None:
    tweet = post(alice, **hiding)
    address, is_open = f"http://testserver{tweet.media[0].preview_url}", not hiding

    preview = read_preview(Client(), f"/@alice/{tweet.id}")

    assert (preview["image"] == address) is is_open
    assert ("lake" in preview["description"]) is is_open
    assert (f'<img src="{address}"' in unescape(Client().get("/@alice/rss").text)) is is_open


def test_a_picture_replaces_the_drawn_avatar(alice: User, visit: Visit, drain: Drain) -> None:
    client, drawn = visit(alice), default_avatar_path(alice.id, "alice")
    post(alice)
    assert client.get("/avatars/me")["Location"] == drawn

    update_profile(user_id=alice.id, avatar_id=str(make_image(alice.id, purpose="avatar").id))
    drain()

    assert drawn not in client.get("/@alice").text
    assert read_preview(client, "/@alice")["image"].endswith(client.get("/avatars/me")["Location"])
