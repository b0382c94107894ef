"""The rules for HTTP signatures, in both formats. The requests are signed without our code."""

import time
from base64 import b64encode
from contextlib import suppress
from email.message import Message
from email.utils import formatdate
from hashlib import sha512
from types import SimpleNamespace

import pytest
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ed25519, padding, rsa
from hypothesis import given
from hypothesis import strategies as st

from federation.protocol import signatures
from federation.protocol.signatures import BadSignature, Request
from tests.support.examples import scaled_examples
from tests.support.features.federating import HOST, SITE_URL
from tests.support.servers.loopback_sites import Received
from tests.support.servers.peers import digest_of, pem_of, rsa_key, verify

KEY_URI = "https://their.example/users/dora#main-key"
BODY = b'{"type": "Like"}'
POST = Request("POST", "/ap/inbox", {"host": HOST}, BODY)
GET = Request("GET", "/ap/users/1/outbox?page=first", {"host": HOST}, b"")
HOUR = 3600

header_texts = st.text('"(),;=:@?*%\\ -.019az\t\x00\xe4', max_size=8) | st.text(max_size=20)


@pytest.fixture(autouse=True)
def _site(settings):
    settings.SITE_URL, settings.OUTGOING_ALLOW = SITE_URL, []


def sign_lines(lines, key):
    text = "\n".join(lines).encode()
    return b64encode((key or rsa_key()).sign(text, padding.PKCS1v15(), hashes.SHA256())).decode()


def with_headers(request, headers):
    return request._replace(headers=request.headers | headers)


def cavage(request=POST, *, covers=None, age=0, key_uri=KEY_URI, key=None, **parameters):
    headers = {
        "date": formatdate(time.time() - age, usegmt=True),
        "digest": f"SHA-256={digest_of(request.body)}",
        **request.headers,
    }
    values = headers | {f"({name})": value for name, value in parameters.items()}
    values["(request-target)"] = f"{request.method.lower()} {request.target}"
    covers = covers or "(request-target) host date" + (" digest" if request.body else "")
    value = sign_lines((f"{name}: {values[name]}" for name in covers.split()), key)
    parameters |= {"keyId": key_uri, "headers": covers, "signature": value}
    return with_headers(request, headers | {"signature": join_parameters(parameters, ",")})


def rfc9421(request=POST, *, covers=None, age=0, key_uri=KEY_URI, key=None, **parameters):
    digest = {"content-digest": f"sha-256=:{digest_of(request.body)}:"} if request.body else {}
    headers, (path, _, query) = digest | request.headers, request.target.partition("?")
    values = headers | {
        "@method": request.method,
        "@target-uri": f"https://{headers['host']}{request.target}",
        "@authority": headers["host"],
        "@path": path,
        "@query": f"?{query}",
    }
    names = covers.split() if covers else ["@method", "@target-uri", *digest]
    parameters = {"created": int(time.time() - age), "keyid": key_uri, **parameters}
    quoted_names = " ".join(f'"{name}"' for name in names)
    values["@signature-params"] = input = f"({quoted_names});{join_parameters(parameters, ';')}"
    value = sign_lines((f'"{name}": {values[name]}' for name in [*names, "@signature-params"]), key)
    headers |= {"signature-input": f"sig1={input}", "signature": f"sig1=:{value}:"}
    return with_headers(request, headers)


def join_parameters(parameters, separator):
    return separator.join(
        f'{name}="{value}"' if isinstance(value, str) else f"{name}={value}"
        for name, value in parameters.items()
        if value is not None
    )


def is_verified(request):
    return signatures.read(request).is_by(pem_of(rsa_key()))


def assert_refused(request, reason=None):
    """Fails unless the request is refused before its key is needed."""
    with pytest.raises(BadSignature, match=reason):
        signatures.read(request)


in_both_formats = pytest.mark.parametrize("sign", [cavage, rfc9421])


@pytest.mark.core
@in_both_formats
@pytest.mark.parametrize("message", [POST, GET])
def test_only_the_signers_key_verifies_a_request(sign, message):
    signature = signatures.read(sign(message))

    assert signature.key_uri == KEY_URI
    assert signature.is_by(pem_of(rsa_key()))
    assert not signature.is_by(pem_of(rsa_key("other")))


@pytest.mark.core
def test_an_unsigned_request_is_refused():
    assert_refused(POST, "not signed")


@in_both_formats
@pytest.mark.parametrize(
    "change",
    [
        {"method": "HEAD"},
        {"target": "/ap/site?page=first"},
        {"target": "/ap/users/1/outbox?page=2"},
    ],
)
def test_a_signature_is_useless_for_another_method_or_target(sign, change):
    assert not is_verified(sign(GET)._replace(**change))


@pytest.mark.core
@in_both_formats
def test_a_request_for_another_site_is_useless_here(sign):
    assert not is_verified(sign(with_headers(POST, {"host": "third.example"})))


@in_both_formats
def test_a_proxy_may_change_the_host_header(sign):
    assert is_verified(with_headers(sign(), {"host": "backend:8000"}))


@in_both_formats
@pytest.mark.parametrize("body", [b"{}", b"", BODY + b" "])
def test_a_changed_body_is_refused(sign, body):
    assert_refused(sign()._replace(body=body), "Digest")


@in_both_formats
def test_a_changed_body_with_its_own_digest_is_not_verified(sign):
    forgery = sign(POST._replace(body=b"{}"))

    assert not is_verified(with_headers(forgery, {"signature": sign().headers["signature"]}))


@pytest.mark.parametrize(
    ("sign", "message", "covers"),
    [
        (cavage, POST, "host date digest"),
        (cavage, POST, "(request-target) date digest"),
        (cavage, POST, "(request-target) host digest"),
        (cavage, POST, "(request-target) host date"),
        (rfc9421, POST, "@target-uri content-digest"),
        (rfc9421, POST, "@method @path content-digest"),
        (rfc9421, POST, "@method @authority content-digest"),
        (rfc9421, POST, "@method @target-uri"),
        (rfc9421, GET, "@method @authority @path"),
    ],
)
def test_a_signature_that_covers_too_little_is_refused(sign, message, covers):
    assert_refused(sign(message, covers=covers), "must cover|requires a signed")


@pytest.mark.parametrize(
    ("message", "covers"),
    [(POST, "@method @authority @path content-digest"), (GET, "@method @authority @path @query")],
)
def test_rfc_9421_may_cover_the_target_in_parts(message, covers):
    assert is_verified(rfc9421(message, covers=covers))


@in_both_formats
@pytest.mark.parametrize("direction", [1, -1], ids=["past", "future"])
def test_the_signed_time_must_be_within_an_hour(sign, direction):
    assert is_verified(sign(age=direction * (HOUR - 60)))
    assert_refused(sign(age=direction * (HOUR + 60)))


def test_created_replaces_the_date_only_if_it_is_signed():
    covers, now = "(request-target) host (created) digest", int(time.time())

    assert is_verified(cavage(covers=covers, created=now, age=2 * HOUR))
    assert_refused(cavage(covers=covers, created=now - 2 * HOUR), "an hour")
    assert_refused(cavage(created=now, age=2 * HOUR), "an hour")


@pytest.mark.parametrize(
    ("sign", "covers"), [(cavage, "(request-target) host date digest (expires)"), (rfc9421, None)]
)
def test_an_expired_signature_is_refused(sign, covers):
    assert is_verified(sign(covers=covers, expires=int(time.time()) + 60))
    assert_refused(sign(covers=covers, expires=int(time.time()) - 2 * HOUR))


@pytest.mark.parametrize(
    "created", [None, "soon", "nan", 10**400], ids=lambda value: str(value)[:4]
)
def test_a_missing_or_absurd_time_is_refused(created):
    assert_refused(cavage(covers="(request-target) host (created) digest", created=created))
    assert_refused(rfc9421(created=created))


@pytest.mark.parametrize("date", ["", "today", "Mon, 99 Jan 99999999999999999999 00:00:00 GMT"])
def test_a_malformed_date_is_refused(date):
    assert_refused(cavage(with_headers(POST, {"date": date})), "malformed")


@pytest.mark.parametrize("algorithm", ["rsa-sha256", "hs2019", None])
def test_draft_cavage_has_three_labels_for_rsa(algorithm):
    assert is_verified(cavage(algorithm=algorithm))


@pytest.mark.parametrize("algorithm", ["hmac-sha256", "rsa-sha1", "rsa-pss-sha512", "ed25519"])
def test_another_algorithm_is_refused(algorithm):
    assert_refused(cavage(algorithm=algorithm), "algorithm")
    assert_refused(rfc9421(alg=algorithm), "algorithm")


def test_a_digest_may_list_several_hashes():
    short, long = digest_of(BODY), b64encode(sha512(BODY).digest()).decode()
    digests = {
        "digest": f"SHA-512={long}, sha-256={short}",
        "content-digest": f"sha-512=:{long}:, sha-256=:{short}:",
    }

    assert is_verified(cavage(with_headers(POST, digests)))
    assert is_verified(rfc9421(with_headers(POST, digests)))


@pytest.mark.parametrize("digest", ["", "MD5=AAAA", f"SHA-256={digest_of(BODY)},SHA-256=AAAA"])
def test_a_digest_needs_one_true_sha_256(digest):
    assert_refused(cavage(with_headers(POST, {"digest": digest})), "Digest")


@in_both_formats
@pytest.mark.parametrize(
    "key_uri",
    [
        f"{SITE_URL}/ap/site#main-key",
        "https://OUR.example:443/key",
        "http://their.example/key",
        "https://their.example:8443/key",
        "https://127.0.0.1/key",
        "acct:dora@their.example",
    ],
)
def test_the_key_must_be_on_another_public_host(sign, key_uri):
    assert_refused(sign(key_uri=key_uri), "another server")


@in_both_formats
def test_a_key_needs_1024_bits(sign):
    short_key = SimpleNamespace(sign=lambda *_: bytes(127))  # `cryptography` makes no such key

    assert signatures.read(sign(key=rsa_key("short", 1024))).is_by(pem_of(rsa_key("short", 1024)))
    assert_refused(sign(key=short_key), "1,024")


def test_only_a_long_rsa_key_is_loaded():
    public_key = rsa_key().public_key()
    pkcs1 = public_key.public_bytes(serialization.Encoding.PEM, serialization.PublicFormat.PKCS1)
    short_key = SimpleNamespace(public_key=rsa.RSAPublicNumbers(65537, 2**1023 - 1).public_key)

    assert signatures.find_public_key(pkcs1.decode()) == public_key
    assert signatures.find_public_key(pem_of(short_key)) is None
    assert signatures.find_public_key(pem_of(ed25519.Ed25519PrivateKey.generate())) is None
    assert signatures.find_public_key("no key") is None


@pytest.mark.parametrize(
    ("sign", "covers"),
    [(cavage, "(request-target) host date accept"), (rfc9421, "@method @target-uri accept")],
)
def test_the_stored_parts_have_a_limited_size(sign, covers):
    assert_refused(sign(nonce="n" * 5000), "too long")
    assert_refused(sign(with_headers(GET, {"accept": "a" * 9000}), covers=covers), "too long")


@in_both_formats
def test_an_ambiguous_header_is_refused(sign):
    request = sign()
    header = request.headers["signature"]

    assert_refused(with_headers(request, {"signature": f"{header},{header}"}), "alformed")


@pytest.mark.parametrize(("sign", "old", "new"), [(cavage, '",', '", '), (rfc9421, "sig1=", "b=")])
def test_a_respelt_signature_keeps_its_fingerprint(sign, old, new):
    request = sign()
    headers = {name: value.replace(old, new, 1) for name, value in request.headers.items()}

    fingerprint = signatures.read(request).fingerprint
    assert signatures.read(with_headers(request, headers)).fingerprint == fingerprint
    assert signatures.read(sign(age=60)).fingerprint != fingerprint


@given(body=st.none() | st.binary(min_size=1), path=st.sampled_from(["/", "/a%20b?c=d:e@f"]))
def test_a_peer_verifies_our_signature(body, path):
    url, headers = f"https://their.example{path}", Message()
    for name, value in signatures.sign(rsa_key(), KEY_URI, url, body).items():
        headers[name] = value

    verify(Received(path, headers, body or b""), pem_of(rsa_key()))
    assert headers["Host"] == "their.example"


@in_both_formats
@scaled_examples(15)
@given(
    name=st.sampled_from(["signature", "signature-input", "date", "digest", "content-digest"]),
    start=st.integers(0, 130),
    length=st.integers(0, 5) | st.just(1000),
    text=header_texts,
)
def test_a_damaged_header_never_verifies_another_text(sign, name, start, length, text):
    request = sign()
    signed_text, header = signatures.read(request).signed_text, request.headers.get(name, "")
    start %= len(header) + 1
    request = with_headers(request, {name: header[:start] + text + header[start + length :]})

    with suppress(BadSignature):
        assert not is_verified(request) or signatures.read(request).signed_text == signed_text


@pytest.mark.core
@in_both_formats
@scaled_examples(3)
@given(body=st.binary(min_size=1), suffix=st.binary(min_size=1))
def test_a_signature_holds_for_exactly_its_body(sign, body, suffix):
    request = sign(POST._replace(body=body))

    assert is_verified(request)
    assert_refused(request._replace(body=body + suffix))
