"""URLs are requested as they are written, because hosts may sign them."""

import pytest

from tests.support.features.link_previews import LinkedSite, page, redirect
from tests.support.features.timelines import Person

SIGNED = "/a%2Cb%7e/c%2fd?align=bottom%2Cleft&from=https%3A%2F%2Fa&s=%3d"


def test_the_posted_link_keeps_its_escapes(linked_site: LinkedSite, author: Person) -> None:
    linked_site.post(author, linked_site.site.url + SIGNED)

    assert linked_site.requested == [SIGNED]


def test_the_url_of_the_image_keeps_its_escapes(linked_site: LinkedSite, author: Person) -> None:
    linked_site.post(author, linked_site.serve(page(image=SIGNED)))

    assert linked_site.requested == ["/page", SIGNED]


@pytest.mark.parametrize(
    ("location", "requested"),
    [
        (SIGNED, SIGNED),
        ("next?a=%2C", "/a%2Fb%20c//next?a=%2C"),
        ("?a=%2C", "/a%2Fb%20c//page?a=%2C"),
        ("{site}/a/../b%2C#c", "/b%2C"),
        ("{site}/a//b", "/a//b"),
        ("{site}?a[]=b|c", "/?a[]=b|c"),
        ('/a b?c="100%"', "/a%20b?c=%22100%25%22"),
        pytest.param("/caf\xc3\xa9", "/caf%C3%A9", id="UTF-8"),
        pytest.param("/caf\xe9", "/caf%E9", id="Latin-1"),
    ],
)
def test_a_redirect_escapes_only_illegal_characters(
    linked_site: LinkedSite, author: Person, location: str, requested: str
) -> None:
    path = "/a%2Fb%20c//page"
    url = linked_site.serve(redirect(location.format(site=linked_site.site.url)), path)

    linked_site.post(author, url)

    assert linked_site.requested == [path, requested]


@pytest.mark.parametrize("beginning", ["http://user@", "//us%65r@", "ftp://"])
def test_a_redirect_to_credentials_or_another_scheme_is_refused(
    linked_site: LinkedSite, author: Person, beginning: str
) -> None:
    location = linked_site.site.url.replace("http://", beginning)

    assert linked_site.preview(author, linked_site.serve(redirect(location))) is None
    assert linked_site.requested == ["/page"]
