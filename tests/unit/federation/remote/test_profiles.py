"""Remote profiles read well, and the follow buttons of other servers lead here."""

from urllib.parse import parse_qs, urlsplit

import pytest

from accounts import services as accounts
from tests.support.features.federating import HOST, SITE_URL, account_of


@pytest.fixture
def read(fediverse, dora, as_alice):
    def read(**properties):
        dora.document |= properties
        return as_alice.get(f"/users/{fediverse.look_up(dora.uri).result_id}").json()["user"]

    return read


def test_a_name_loses_only_its_listed_emojis_without_images(read):
    tags = [{"type": "Emoji", "name": ":blob:"}, {"type": "Hashtag", "name": ":cat:"}]

    user = read(name=f"{':blob:' * 10} Dora :blob: :cat:", summary="I am :blob:", tag=tags)

    assert (user["display_name"], user["bio"]) == ("Dora :cat:", "I am :blob:")


def test_a_name_of_only_emojis_becomes_the_handle(read, dora):
    assert read(name=":blob:", tag={"type": "Emoji", "name": "blob"})["display_name"] == dora.handle


def test_a_bio_keeps_500_characters(read):
    assert read(summary="a" * 500)["bio"] == "a" * 500
    assert read(summary="b" * 501)["bio"] == "b" * 499 + "…"
    assert read(summary="short")["bio"] == "short"


def test_moderators_can_remove_a_long_bio(read, dora, as_alice):
    read(summary="a" * 500)

    accounts.update_profile(user_id=account_of(dora).id, by_staff=True, bio="")

    assert as_alice.get(f"/users/{dora.handle}").json()["user"]["bio"] == ""


def test_a_follow_button_elsewhere_leads_to_the_search_after_the_log_in(alice, client, visit):
    links = client.get("/.well-known/webfinger", {"resource": f"acct:alice@{HOST}"}).json()["links"]
    [template] = [link["template"] for link in links if link["rel"].endswith("/1.0/subscribe")]
    path = template.removeprefix(SITE_URL).format(uri="acct%3Adora%40example.org")

    login = urlsplit(client.get(path)["Location"])

    assert (login.path, parse_qs(login.query)["next"]) == ("/login", [path])
    assert visit(alice).get(path)["Location"] == "/explore?q=dora%40example.org"
