"""A mistake in the provider's variables stops the start, so that it cannot admit anybody."""

from pathlib import Path

import pytest
from django.core.exceptions import ImproperlyConfigured
from pytest_django import Settings

from accounts.oidc.provider import ProviderDown, fetch_configuration
from tests.support.servers.certificates import Authority
from tests.support.servers.small_provider import CLIENT_ID, CLIENT_SECRET, SmallProvider
from tests.support.settings import read_settings

PROVIDER = {
    "OIDC_ISSUER": "https://id.example/school/",
    "OIDC_CLIENT_ID": CLIENT_ID,
    "OIDC_CLIENT_SECRET": CLIENT_SECRET,
}


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("OIDC_ISSUER", "id.example"),
        ("OIDC_ISSUER", "http://id.example"),
        ("OIDC_ISSUER", "http://192.0.2.1"),
        ("OIDC_ISSUER", "https://id.example:port"),
        ("OIDC_ISSUER", "https://id.example/.well-known/openid-configuration"),
        ("OIDC_CLIENT_ID", ""),
        ("OIDC_CLIENT_SECRET", ""),
        ("OIDC_MEMBERS", "groups=staff,pupils"),
        ("OIDC_MEMBERS", ","),
        ("OIDC_MEMBERS", "groups="),
        ("OIDC_MODERATORS", "*"),
        ("OIDC_SCOPES", "openid,email"),
    ],
)
def test_a_wrong_value_is_named(name: str, value: str) -> None:
    with pytest.raises(ImproperlyConfigured, match=name):
        read_settings(PROVIDER | {name: value})


def test_a_site_without_passwords_needs_a_provider() -> None:
    with pytest.raises(ImproperlyConfigured, match="PASSWORD_LOGIN"):
        read_settings({"PASSWORD_LOGIN": "false"})  # pragma: allowlist secret


def test_the_values_are_normalized() -> None:
    settings = read_settings(PROVIDER | {"OIDC_MEMBERS": "groups = Year 9, roles=a=b"})
    assert settings["OIDC_MEMBERS"] == ["groups=Year 9", "roles=a=b"]
    assert settings["OIDC_ISSUER"] == "https://id.example/school"
    assert settings["OIDC_NAME"] == "id.example"


def test_a_private_authority_must_be_named(settings: Settings, tmp_path: Path) -> None:
    authority = Authority(tmp_path, is_minimal=True)
    with SmallProvider(authority) as provider:
        settings.OIDC_ISSUER = provider.url
        with pytest.raises(ProviderDown, match="certificate"):
            fetch_configuration()
        settings.TLS_CA_FILE = authority.file
        assert fetch_configuration().issuer == provider.url
