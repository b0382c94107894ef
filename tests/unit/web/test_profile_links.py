"""Other servers verify a link to a profile by the profile's link back."""

import re

FIELDS = [{"name": "Also", "value": "https://far.example/@alice"}]


def list_own_links(page):
    return re.findall(r'<a href="([^"]+)"[^>]* rel="[^"]*\bme\b', page.text)


def test_the_links_in_the_fields_and_the_website_have_rel_me(alice, sign_in, client):
    profile = {"bio": "https://bio.example/", "website": "https://own.example/", "fields": FIELDS}
    assert sign_in(alice).patch("/users/me", profile).status_code == 200

    assert list_own_links(client.get("/@alice")) == [FIELDS[0]["value"], profile["website"]]
