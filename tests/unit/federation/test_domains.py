"""Moderators' rules for domains, and the admin's pages."""

import io
import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client

from accounts import services as accounts
from accounts.models import User
from archives.reading import domain_files
from archives.reading.records import Preference
from common.fediverse.ids import tweet_uri
from federation import domain_lists
from federation.models import (
    DomainRule,
    Host,
    RuleImport,
)
from federation.selectors import policies
from federation.services.remote import restricting
from moderation.models import LogEntry
from tests.support.factories import UserFactory
from tests.support.features.federating import HOST, account_of
from tests.support.servers.loopback_sites import respond
from tests.support.servers.peers import (
    Person,
)
from tweets.models import Like

RULES, HOSTS = "/admin/federation/domainrule/", "/admin/federation/host/"
HEADER = "#domain,#severity,#reject_media,#reject_reports,#public_comment,#obfuscate\n"


def preview(moderator, text, purpose="block"):
    file = SimpleUploadedFile("list.csv", text.encode())
    return moderator.post(f"{RULES}import/", {"file": file, "purpose": purpose}).text


def confirm(moderator, page):
    moderator.post(
        f"{RULES}import/", {"packed": re.search(r'name="packed" value="(.*?)"', page)[1]}
    )


@pytest.mark.core
def test_lifting_a_suspension_restores_follows_and_sends_missed_deletions(
    fediverse, peer, alice, as_alice, api, post, monkeypatch
):
    monkeypatch.setattr(restricting, "SLICE_SIZE", 2)
    people = [Person(peer, name) for name in ("dora", "emil", "fay")]
    for person in people:
        fediverse.follow(person, alice)
    accounts.suspend(user_id=account_of(people[0]).id)
    id = post()
    fediverse.run()
    peer.take()
    fediverse.post(people[1], people[1].activity("Like", tweet_uri(id)))

    fediverse.set_rule(peer)
    assert not Like.objects.exists()
    post("meanwhile")
    as_alice.patch("/users/me", {"bio": "new"})
    as_alice.delete(f"/tweet/{id}")
    fediverse.run()
    assert (api.get("/users/alice/followers").json()["users"], peer.take()) == ([], [])

    fediverse.lift_rules()
    post("afterwards")
    fediverse.run()

    assert peer.take_types() == ["Update", "Delete", "Create"]
    followers = {user["username"] for user in api.get("/users/alice/followers").json()["users"]}
    assert followers == {person.handle for person in people[1:]}


def test_silencing_limits_known_and_new_people(fediverse, peer, dora, alice):
    fediverse.follow(dora, alice)
    fediverse.set_rule(peer)
    fediverse.set_rule(peer, "silence")
    fediverse.follow(Person(peer, "emil"), alice)
    assert User.objects.active().filter(limited=True).count() == 2

    fediverse.lift_rules()

    assert not User.objects.filter(limited=True).exists()


def test_the_nearest_rule_covers_subdomains_and_ports(fediverse):
    DomainRule.objects.create(domain="bad.example")
    DomainRule.objects.create(domain="good.bad.example", severity="noop")
    hosts = ["bad.example:8443", "a.b.bad.example", "a.good.bad.example", "notbad.example"]

    assert [*filter(policies.may_talk_to, hosts)] == ["a.good.bad.example", "notbad.example"]


def test_a_suspension_asks_first_and_is_logged(fediverse, peer, dora, alice, moderator):
    fediverse.follow(dora, alice)
    form = {"domain": f"{peer.url}/about", "severity": "suspend"}

    page = moderator.post(f"{RULES}add/", form).text
    assert "This suspends 1 follow from" in page
    assert f'name="confirmed_domain" value="{peer.domain}"' in page
    moderator.post(f"{RULES}add/", form | {"confirmed_domain": peer.domain})
    fediverse.run()
    assert not account_of(dora).is_active
    moderator.post(f"{RULES}{DomainRule.objects.get().id}/delete/", {"post": "yes"})
    fediverse.run()

    assert account_of(dora).is_active
    log = list(LogEntry.objects.order_by("id").values_list("moderator", "step", "detail"))
    assert log == [
        ("mona", step, f"{peer.domain}: suspend") for step in ("set_domain", "lift_domain")
    ]


def test_an_import_is_previewed_exported_and_undone(fediverse, peer, dora, alice, moderator):
    fediverse.follow(dora, alice)
    DomainRule.objects.create(domain="own.example")
    lines = f'{peer.domain},suspend,false,false,"spam, mostly",false\n'
    lines += "b.example,silence,true,true,'=1,true\n"

    page = preview(
        moderator, f"{HEADER}{lines}ex**ple.org,suspend\nown.example,noop\na.own.example,noop"
    )
    assert re.findall(r"<h2>\s*(.*?)\s*</h2>", page) == [
        "2 new rules",
        "1 affected follow",
        "1 skipped line",
    ]
    assert DomainRule.objects.count() == 1
    confirm(moderator, page)
    confirm(moderator, page)
    fediverse.run()
    assert not account_of(dora).is_active
    assert (
        moderator.get(f"{RULES}export/").text
        == f"{HEADER}{lines}own.example,suspend,false,false,,false\n"
    )

    moderator.post(f"{RULES}import/", {"undo": RuleImport.objects.get().id})
    fediverse.run()

    assert (DomainRule.objects.get().domain, account_of(dora).is_active) == ("own.example", True)


def test_a_plain_list_can_allow_domains(moderator):
    confirm(moderator, preview(moderator, "#domain\na.example\n", "allow"))

    assert moderator.get(f"{RULES}export/?list=allowed").text == "a.example\n"
    assert moderator.get(f"{RULES}export/").text == HEADER


@pytest.mark.parametrize(
    "content",
    [
        "# a list\nBücher.example # why\n\n".encode(),
        "https://bücher.example/about\r".encode("cp1252"),
        "A title\r\nSeverity;Domain\r\nSUSPEND;bücher.example.\r\n;".encode("utf-16"),
        "#domain\t#severity\nxn--bcher-kva.example\tsuspend".encode("utf-8-sig"),
    ],
    ids=["comments", "url", "spreadsheet", "tabs"],
)
def test_lists_are_read_as_people_save_them(content):
    [rule], problems, _ = domain_lists.read(content)

    assert (rule.domain, rule.severity, problems) == ("xn--bcher-kva.example", "suspend", [])


@pytest.mark.parametrize("header", ["domain,action\n", "Domain,Stufe\n", "Server,Note\n", ""])
def test_a_row_with_a_mild_severity_is_never_suspended(header):
    text = f"{header}spam.example,silence\nfriend.example,noop\nbad.example,suspend"

    rules, problems, _ = domain_lists.read(text.replace(",", ";").encode())

    assert ([rule.severity for rule in rules], problems) == (["silence", "noop", "suspend"], [])


@pytest.mark.parametrize(
    ("text", "severities"),
    [
        ("Domain;Notiz\na.example;Ausblenden\nb.example;Erlauben", ["silence", "noop"]),
        ("Domain;Stufe\na.example;Sperren\nb.example;eingeschränkt", ["suspend"]),
        ("domain,action\na.example,block\nb.example,silence for now", ["suspend"]),
        ("Domaine;Sévérité\na.example;Suspendre\nb.example;masquer", ["suspend"]),
        ("a.example # silence\nb.example # spam", ["silence", "suspend"]),
    ],
)
def test_neither_import_suspends_for_a_milder_or_unknown_severity(
    text: str, severities: list[str]
) -> None:
    rules = domain_lists.read(text.encode()).rules
    records = domain_files.read(io.BytesIO(text.encode()))

    assert [rule.severity for rule in rules] == severities
    blocked = [record.text for record in records if isinstance(record, Preference)]
    assert blocked == [rule.domain for rule in rules if rule.severity == "suspend"]


@pytest.mark.parametrize(("encoding", "asks"), [("cp850", True), ("utf-8", False)])
def test_the_preview_shows_a_comment_in_a_guessed_code_page(
    moderator: Client, encoding: str, asks: bool
) -> None:
    file = SimpleUploadedFile("list.csv", "a.example,suspend,,,Belästigung".encode(encoding))

    page = moderator.post(f"{RULES}import/", {"file": file, "purpose": "block"}).text

    assert ("as UTF-8" in page, "Belästigung" in page) == (asks, asks)


@pytest.mark.parametrize(
    ("content", "rejects_media", "comment"),
    [
        (f"{HEADER}a.example,suspend,WAHR,FALSCH,,FALSCH".replace(",", ";").encode(), True, ""),
        (f"{HEADER}a.example,suspend,VRAI,FAUX,a;b;c;d;e;f;g,FAUX".encode(), True, "a;b;c;d;e;f;g"),
        (b"a.example,sends spam, mostly", False, ""),
        (f'"{HEADER.strip()}";\n"a.example,suspend,true,,""a, b"",";'.encode(), True, "a, b"),
        (f"{HEADER}a.example,suspend,,,Рассылает спам,".encode("cp1251"), False, "Рассылает спам"),
        (b'a.example,suspend,,,"open\n', False, "open"),
    ],
    ids=["German", "French", "note", "one cell", "Cyrillic", "stray quote"],
)
def test_a_spreadsheet_changes_no_rule(content, rejects_media, comment):
    [rule], problems, _ = domain_lists.read(content)

    assert (rule.domain, rule.severity, problems) == ("a.example", "suspend", [])
    assert (rule.reject_media, rule.public_comment) == (rejects_media, comment)


@pytest.mark.parametrize(
    ("text", "error"),
    [
        ("a.example,ban", "severity must be"),
        (HOST, "own domain"),
        ("a.example\n" * 50_001, "at most 50,000"),
    ],
    ids=["severity", "own", "long"],
)
def test_a_bad_list_is_refused_with_its_reason(moderator, text, error):
    assert error in preview(moderator, text)


def test_the_admin_lists_hosts_with_their_backlog_and_retries_them(
    fediverse, peer, dora, alice, post, moderator
):
    fediverse.follow(dora, alice)
    peer.routes["/inbox"] = respond(502)
    post("one")
    post("two")
    fediverse.run()

    cells = dict(
        re.findall(r'class="field-(\w+)">([^<]*)', moderator.get(f"{HOSTS}?state=failing").text)
    )
    assert [cells[name] for name in ("follows", "outgoing", "incoming", "last_error")] == [
        "1",
        "2",
        "0",
        "status 502",
    ]

    peer.routes["/inbox"] = peer.accept
    moderator.post(HOSTS, {"action": "retry", "_selected_action": Host.objects.get().id})
    fediverse.run()
    assert len(peer.take()) == 2


def test_only_moderators_reach_the_pages(moderator, client):
    paths = [HOSTS, RULES, f"{RULES}add/", f"{RULES}import/", f"{RULES}export/"]
    assert {moderator.get(path).status_code for path in paths} == {200}
    assert {client.post(path).status_code for path in paths} == {302}

    client.force_login(UserFactory.create(is_staff=True))

    assert {client.post(path).status_code for path in paths} == {403}


def test_the_admin_finds_a_remote_person_and_cannot_make_them_staff(fediverse, dora, alice, client):
    fediverse.follow(dora, alice)
    client.force_login(UserFactory.create(is_staff=True, is_superuser=True))
    path = f"/admin/accounts/user/{account_of(dora).id}/change/"

    assert path in client.get("/admin/accounts/user/", {"q": f"@{dora.handle}"}).text
    for page in (path, "/admin/accounts/user/"):
        assert account_of(dora).email not in client.get(page).text  # it is a placeholder
    assert client.get(path).status_code == 200
    assert client.post(path, {"role": "administrator"}).status_code == 403


def test_a_header_may_have_spaces_in_place_of_underscores():
    [rule], *_ = domain_lists.read(b"Domain,Reject Media\na.example,TRUE")

    assert rule.reject_media
