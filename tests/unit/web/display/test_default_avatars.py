"""The default avatar shows initials on a colour, and its URL carries both."""

from io import BytesIO
from urllib.parse import unquote

import pytest
from django.test import Client
from PIL import Image

from accounts.models import User
from accounts.services import update_profile
from common.default_avatars import COLOURS, choose_colour, default_avatar_path
from common.site.palette import contrast
from tests.support.fixture_types import Drain


def count_white_pixels(path: str) -> int:
    image = Image.open(BytesIO(Client().get(path).content)).convert("RGB")
    return sum(count for count, colour in image.getcolors() if min(colour) > 240)


@pytest.mark.parametrize(
    ("name", "initials"),
    [
        ("Ada Lovelace", "AL"),
        ("ada", "A"),
        ("Johann Sebastian Bach", "JB"),
        ("O\u0308zlem Çelik", "ÖÇ"),
        ("🌻 Mia Rossi (she/her) :blobcat:", "MR"),
        ("7b", "7"),
        ("ßeta", "S"),
        ("../ <b>", "_"),
        ("", "_"),
    ],
)
def test_the_url_carries_the_colour_and_the_initials(name: str, initials: str) -> None:
    assert unquote(default_avatar_path(1, name)) == f"/avatars/{COLOURS[1]}-{initials}.png"


@pytest.mark.parametrize(
    ("name", "has_letters"),
    [
        ("Ada Lovelace", True),
        ("Łukasz Żak", True),
        ("Ωμέγα", True),
        ("Юлия", True),
        ("山田", False),
        ("Taro 山田", False),
        ("🌻", False),
    ],
)
def test_a_letter_that_the_font_lacks_gives_the_colour_alone(name: str, has_letters: bool) -> None:
    """This test has no database, so the view can look up no account."""
    assert bool(count_white_pixels(default_avatar_path(1, name))) is has_letters


@pytest.mark.parametrize(
    "file", ["123456-AB.png", "b04a4a-ABC.png", "b04a4a-A%0A.png", "b04a4a-%00.png", "1.png"]
)
def test_only_the_sites_colours_and_two_letters_are_drawn(db: None, file: str) -> None:
    assert Client().get(f"/avatars/{file}").status_code == 404


@pytest.mark.parametrize("colour", COLOURS)
def test_white_letters_have_enough_contrast(colour: str) -> None:
    assert contrast(f"#{colour}", "#ffffff") >= 4.5


def test_ids_that_end_in_zero_bits_get_all_colours() -> None:
    assert {choose_colour(time << 22) for time in range(100)} == set(COLOURS)


def test_pages_and_apps_show_the_initials_of_the_current_name(alice: User, drain: Drain) -> None:
    update_profile(user_id=alice.id, display_name="Zoe Young")
    drain()
    path = f"/avatars/{choose_colour(alice.id)}-ZY.png"

    page = Client().get("/@alice").text

    assert f'src="{path}"' in page
    assert f'fill="#{choose_colour(alice.id)}"' in page  # the banner
    assert Client().get(f"/api/v1/accounts/{alice.id}").json()["avatar"].endswith(path)
