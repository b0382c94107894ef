"""A user's blocked domains on the pages, in apps and in archives."""

import pytest

from accounts import services as accounts
from accounts.models import DomainBlock
from archives.reading import Unreadable
from tests.support.features import jobs
from tests.support.features.remote import make_remote_user
from tests.support.samples.archives import import_file, records_of


def domains_of(user):
    return sorted(DomainBlock.objects.filter(user=user).values_list("domain", flat=True))


def test_a_profile_leads_to_a_confirmation(alice, visit, client):
    person, browser = make_remote_user(), visit(alice)
    path = f"/settings/servers/of/{person.id}"
    assert path in browser.get(f"/@{person.handle}").text
    assert "You lose your followers there" in browser.get(path).text

    page = browser.post(path, {"domain": "far.example"}, follow=True).text

    assert "You block their server" in page
    assert "/messages/@" not in page
    assert client.get(path)["Location"].startswith("/login")
    assert browser.get(f"/settings/servers/of/{alice.id}").status_code == 404


def test_a_profile_offers_to_remove_the_block_of_a_parent_domain(alice, visit):
    person = make_remote_user("erik@social.far.example")
    for domain in ("far.example", "near.example"):
        accounts.block_domain(user_id=alice.id, domain=domain)

    page = visit(alice).get(f"/settings/servers/of/{person.id}").text

    assert "Unblock far.example" in page
    assert "near.example" not in page


def test_the_settings_add_and_remove_blocks(alice, visit, client):
    browser, path = visit(alice), "/settings/servers"

    assert "The domain must be a domain" in browser.post(path, {"domain": "far"}).text
    assert "Unblock far.example" in browser.post(path, {"domain": "far.example"}, follow=True).text
    assert "You block no" in browser.post(path, {"unblock": "far.example"}, follow=True).text
    assert client.get(path)["Location"].startswith("/login")


def test_an_app_adds_lists_and_removes_blocks(alice, alices):
    person, path = make_remote_user(), "/api/v1/domain_blocks"
    for domain in ("near.example", "far.example"):
        assert alices.post(path, domain=domain) == {}

    page = alices.ask("GET", f"{path}?limit=1")
    [relationship] = alices.get(f"/api/v1/accounts/relationships?id[]={person.id}")

    assert (page.json(), 'rel="next"' in page["Link"]) == (["far.example"], True)
    assert (relationship["domain_blocking"], relationship["blocking"]) == (True, False)
    assert alices.ask("POST", path, domain="").status_code == 422
    assert alices.delete(f"{path}?domain=far.example") == {}
    assert domains_of(alice) == ["near.example"]


def test_a_site_without_federation_has_no_such_routes(bob, sign_in, visit):
    assert sign_in(bob).get("/users/me/domain-blocks").status_code == 404
    assert visit(bob).get("/settings/servers").status_code == 404
    assert "blocked_domains.csv" not in jobs.export(sign_in(bob)).namelist()


def test_an_export_can_be_imported(alice, as_alice, bob):
    accounts.block_domain(user_id=alice.id, domain="far.example")

    archive = jobs.export(as_alice)
    import_file(bob, as_alice.get("/users/me/export").getvalue())

    assert archive.read("blocked_domains.csv") == b"far.example\n"
    assert b"far.example" in archive.read("pages/domain_blocks-1.html")
    assert domains_of(bob) == ["far.example"]


@pytest.mark.parametrize(
    "text",
    [
        "far.example\nbücher.example\n",
        '\ufeff"Domain";"Note"\r\n"FAR.example";"near.example"\r\n\r\nxn--bcher-kva.example;\r\n',
        "#domain,#severity\nfar.example,suspend\nbücher.example,suspend",
        "# my list\nhttps://far.example/\n*.bücher.example # spam",
    ],
)
def test_lists_of_domains_are_recognised(fediverse, text):
    records = records_of(text.encode(), name="blocked_domains.csv")

    assert [(record.kind, record.text) for record in records] == [
        ("domains", "far.example"),
        ("domains", "xn--bcher-kva.example"),
    ]


@pytest.mark.parametrize(
    "line",
    [
        "erik@far.example",
        "https://far.example/@erik",
        "f*r.example",
        "far.example,silence",
        "our.example",
    ],
)
def test_other_lines_are_reported(alice, line):
    used, causes = import_file(alice, line.encode(), kind="domains")

    assert (used, len(causes), domains_of(alice)) == (0, 1, [])


def test_a_list_of_domains_is_not_read_as_people(fediverse):
    with pytest.raises(Unreadable, match="say domains"):
        records_of(b"far.example", name="blocked_domains.csv", kind="follows")
