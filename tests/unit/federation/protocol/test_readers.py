"""The readers of foreign URLs and documents return storable values, or raise `Dropped`."""

from contextlib import suppress
from ipaddress import ip_network
from urllib.parse import urlsplit

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from accounts import selectors
from common.ids import MAX_ID, new_id
from federation.errors import Dropped
from federation.protocol import properties, uris
from federation.protocol.incoming import Activity, read_activity
from federation.protocol.remote_actors import read_actor, read_webfinger
from grpc_services.clients import remote_people
from grpc_services.domain import constants
from tests.support.examples import scaled_examples
from tests.support.features.federating import HOST, SITE_URL
from tests.support.servers.peers import ACTIVITY_JSON, EVERYONE, pem_of, rsa_key

THEIRS, THIRD = "https://their.example", "https://third.example/1"
DORA, ALICE, TWEET = f"{THEIRS}/dora", f"{SITE_URL}/ap/users/7", f"{SITE_URL}/ap/tweets/8"
ACTOR = {"id": DORA, "type": "Person", "preferredUsername": "dora", "inbox": f"{DORA}/inbox"}
LIKE = {"id": f"{THEIRS}/1", "type": "Like", "actor": DORA, "object": TWEET}

ACTIVITY_NAMES = [*LIKE, "to", "cc"]
ACTOR_NAMES = [*ACTOR, "name", "nameMap", "url", "icon", "attachment", "endpoints", "publicKey"]
INNER_NAMES = ["href", "value", "owner", "publicKeyPem", "sharedInbox", "rel"]
WORDS = ["Undo", "Follow", "Announce", "Delete", "PropertyValue", "self", ACTIVITY_JSON]
MARKUP = ["<p>", "<br>", "<li>", "<ol start=9>", "<s>", "<a href='https://", "'>", "</a>", "<!--"]
ODD_TEXTS = ["&#0;", "&#xd800;", "&#x202e;", "\u200b" * 200, "x" * 200, *"\0\n\u202e\ufeff\u2800 @"]


def joined(pieces):
    return st.lists(st.sampled_from(pieces) | st.text(max_size=3), max_size=10).map("".join)


texts = joined([*MARKUP, *ODD_TEXTS, THIRD])
urls = st.builds(
    str.__add__,
    st.sampled_from(["https://", THEIRS, f"{THEIRS}/", TWEET]),
    joined([*"/\\@:#?%.[ü\u3002", "443", "xn--", "a.example", "9" * 20]),
)
values = st.recursive(
    st.sampled_from([None, True, 1, 0.5, DORA, ALICE, TWEET, EVERYONE, LIKE, *WORDS])
    | texts
    | urls,
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(st.sampled_from([*LIKE, "name", "url", *INNER_NAMES]), inner, max_size=4)
    ),
    max_leaves=6,
)


def changes_of(names):
    return st.dictionaries(st.sampled_from(names), values, max_size=3)


def field(name, value):
    return {"type": "PropertyValue", "name": name, "value": value}


@pytest.fixture(autouse=True)
def _site(settings):
    settings.SITE_URL, settings.OUTGOING_ALLOW = SITE_URL, []


@pytest.mark.parametrize(
    ("text", "url"),
    [
        ("https://Their.Example:443/A?b#c", f"{THEIRS}/A?b"),
        (f"{THEIRS}?a", f"{THEIRS}/?a"),
        ("https://bücher.example/ü%2F", "https://xn--bcher-kva.example/%C3%BC%2F"),
        ("http://their.example/", None),
        ("https://our.example@their.example/", None),
        ("https://our.example\\.their.example/", None),
        ("https://their.example./", None),
        ("https://their.example:65536/", None),
        ("https://localhost/", None),
        ("https://0x7f.1/", None),
        ("https://[::1]/", None),
        (f"{THEIRS}/a\r\nb", None),
        pytest.param(f"{THEIRS}/{'ü' * 400}", None, id="long when escaped"),
    ],
)
def test_a_url_has_one_form(text, url):
    assert uris.find_url(text) == url


@scaled_examples(15)
@given(text=urls)
def test_a_normalized_url_is_stable_and_has_an_unambiguous_host(text):
    if url := uris.find_url(text):
        assert url.isascii()
        assert uris.find_url(url) == url
        assert urlsplit(url).netloc == uris.host_of(text)


@pytest.mark.parametrize("host", ["their.example:8443", "127.0.0.21"])
def test_a_port_or_an_ip_address_needs_outgoing_allow(settings, host):
    assert not uris.is_foreign(host)

    settings.OUTGOING_ALLOW = [ip_network("127.0.0.21/32")]
    assert [*filter(uris.is_foreign, [host, HOST, "127.0.0.22", ""])] == [host]


@pytest.mark.parametrize(
    ("text", "handle"),
    [
        ("acct:Dora@Their.Example", "Dora@their.example"),
        ("@bob@bücher.example", "bob@xn--bcher-kva.example"),
        ("dora", None),
        ("dö@their.example", None),
        ("a&b@their.example", None),
        (f"{'a' * 65}@their.example", None),
    ],
)
def test_a_handle_has_one_form(text, handle):
    assert uris.find_handle(text) == handle


@pytest.mark.parametrize(
    ("host", "domain"),
    [("a.b.their.example:8443", "their.example"), ("a.example.co.uk", "example.co.uk")],
)
def test_subdomains_share_a_registered_domain(host, domain):
    assert uris.registered_domain(host) == domain
    assert domain in uris.list_domains(host)


@pytest.mark.parametrize(
    "body", [b"", b"[]", b"\xff", rb'{"a": "\ud800"}', pytest.param(b'{"a":' * 50_000, id="deep")]
)
def test_a_body_must_be_a_json_object(body):
    with pytest.raises(Dropped, match="malformed"):
        properties.parse(body)


@pytest.mark.parametrize("value", [DORA, [DORA], {"id": DORA}, [None, 1, {"href": [DORA]}]])
def test_a_reference_has_many_forms(value):
    assert properties.get_uri({"url": value}, "url") == DORA


@pytest.mark.parametrize("value", [None, [], {}, 1, [[DORA]], {"id": {}}, "javascript:alert(1)"])
def test_an_unusable_reference_is_absent(value):
    assert properties.get_uri({"url": value}, "url") == ""


@pytest.mark.parametrize(
    ("changes", "activity"),
    [
        ({"type": ["Other", "Like"], "actor": ACTOR}, Activity("Like", DORA, LIKE["id"], 8)),
        ({"type": "Follow", "object": [{"id": ALICE}]}, Activity("Follow", DORA, LIKE["id"], 7)),
        ({"type": "Announce", "cc": "as:Public"}, Activity("Announce", DORA, LIKE["id"], 8)),
        ({"type": "Update", "object": ACTOR}, Activity("Update", DORA)),
        ({"type": "Delete", "object": DORA, "id": None}, Activity("Delete", DORA)),
        ({"type": "Undo", "object": LIKE}, Activity("Like", DORA, LIKE["id"], 8, is_undone=True)),
        ({"type": "Undo", "object": LIKE["id"]}, Activity("", DORA, LIKE["id"], is_undone=True)),
    ],
)
def test_an_activity_is_read(changes, activity):
    assert read_activity(LIKE | changes) == activity


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"actor": None}, "bad_actor"),
        ({"actor": ALICE}, "bad_actor"),
        ({"id": None}, "malformed"),
        ({"id": THIRD}, "wrong_origin"),
        ({"object": THIRD}, "unknown_object"),
        ({"object": ALICE}, "unknown_object"),
        ({"object": TWEET + "9" * 30}, "unknown_object"),
        ({"type": "Announce", "to": [ALICE, THIRD]}, "not_public"),
        ({"type": "Create"}, "wrong_origin"),
        ({"type": "Travel"}, "unsupported"),
        ({"type": "Delete", "object": THIRD}, "wrong_origin"),
        ({"type": "Undo", "object": None}, "unsupported"),
        ({"type": "Undo", "object": LIKE | {"type": "Accept"}}, "unknown_object"),
        ({"type": "Undo", "object": LIKE | {"actor": f"{THEIRS}/emil"}}, "wrong_origin"),
        ({"type": "Undo", "object": THIRD}, "wrong_origin"),
    ],
)
def test_an_activity_is_dropped_for_a_reason(changes, reason):
    with pytest.raises(Dropped, match=reason):
        read_activity(LIKE | changes)


@scaled_examples(10)
@given(changes=changes_of(ACTIVITY_NAMES), is_undone=st.booleans())
def test_any_activity_has_one_foreign_origin_or_is_dropped(changes, is_undone):
    document = LIKE | ({"type": "Undo", "object": LIKE | changes} if is_undone else changes)

    with suppress(Dropped):
        activity = read_activity(document)
        host = uris.host_of(activity.actor_uri)
        assert host not in ("", HOST)
        assert not activity.uri or uris.host_of(activity.uri) == host
        assert 0 <= activity.target_id <= MAX_ID


@pytest.mark.parametrize(
    "changes", [{"type": "Note"}, {"inbox": f"https://{HOST}/ap/inbox"}, {"inbox": ""}, {"id": ""}]
)
def test_an_actor_needs_a_type_an_id_and_an_inbox_of_another_server(changes):
    with pytest.raises(Dropped, match="bad_actor"):
        read_actor(ACTOR | changes)


def test_a_shared_inbox_and_a_page_on_another_host_are_ignored():
    actor = read_actor(ACTOR | {"endpoints": {"sharedInbox": THIRD}, "url": THIRD})

    assert (actor.inbox, actor.profile.url) == (ACTOR["inbox"], DORA)


def test_an_actor_keeps_only_its_own_keys():
    key = {"id": f"{DORA}#key", "owner": DORA, "publicKeyPem": pem_of(rsa_key())}
    foreign_keys = [key | {"id": THIRD}, key | {"id": f"{DORA}#2", "owner": f"{THEIRS}/emil"}]

    actor = read_actor(ACTOR | {"publicKey": [*foreign_keys, key, f"{DORA}/linked"]})

    assert actor.pems == {key["id"]: key["publicKeyPem"], f"{DORA}/linked": ""}


def test_a_profile_becomes_plain_text():
    changes = {
        "nameMap": {"de": "Do\u202era\n\0M."},
        "summary": f'<p>A &amp; B<script>c</script></p><p><a href="{THIRD}">home</a></p>',
        "attachment": [{"type": "Image", "name": "no field"}, field("Pet", "<b>cat</b>")],
    }

    profile = read_actor(ACTOR | changes).profile

    assert (profile.display_name, profile.bio) == ("Dora M.", f"A & B\n\nhome ({THIRD})")
    assert profile.fields == (("Pet", "cat"),)


def test_a_long_bio_is_never_cut_inside_a_link():
    words = "x" * (constants.MAX_REMOTE_BIO_LENGTH - 20)

    profile = read_actor(ACTOR | {"summary": f"{words} https://example.com/a/page"}).profile

    assert profile.bio == f"{words} …"


def test_a_bio_with_much_markup_is_never_cut_inside_a_tag():
    summary = f'<p>Tea</p><img src="data:image/png;base64,{"A" * 5000}">'

    assert read_actor(ACTOR | {"summary": summary}).profile.bio == "Tea"


@scaled_examples(10)
@given(name=texts, html=texts, changes=changes_of(ACTOR_NAMES))
@example(name="\u200b" * 500 + "a", html="\u200b<br>\u2800", changes={})
@example(name="a", html=f"&#{'9' * 5000};", changes={})
def test_the_accounts_service_accepts_any_profile_that_was_read(db, name, html, changes):
    document = ACTOR | {"name": name, "summary": html, "attachment": [field(name, html)] * 5}

    with suppress(Dropped):
        actor, id = read_actor(document | changes), new_id()
        remote_people.save_user(actor.profile, user_id=id, handle=f"{id}@their.example")
        assert selectors.get_user(str(id)).bio == actor.profile.bio
        assert uris.host_of(actor.profile.url) == uris.host_of(actor.uri)
        assert uris.host_of(actor.inbox) == uris.host_of(actor.own_inbox) not in ("", HOST)


@pytest.mark.parametrize("type", [ACTIVITY_JSON, 'application/ld+json; profile="any"'])
def test_webfinger_leads_only_to_activitypub_documents(type):
    link = {"rel": "self", "type": type, "href": DORA}
    links = [link | {"type": "text/html"}, link | {"rel": "other"}, link | {"href": None}, link]

    document = {"subject": "acct:dora@their.example", "links": links}

    assert read_webfinger(document) == ("dora@their.example", [DORA])


@scaled_examples(5)
@given(subject=values, other_link=values, changes=changes_of(["rel", "type", "href"]))
def test_any_webfinger_response_gives_valid_urls(subject, other_link, changes):
    link = {"rel": "self", "type": ACTIVITY_JSON, "href": DORA} | changes

    _, actor_uris = read_webfinger({"subject": subject, "links": [link, other_link]})

    assert all(map(uris.find_url, actor_uris))
