"""Signs a moderator in to the Django admin of a running server."""

import re
import secrets
from collections.abc import Callable

import httpx
from django_otp.oath import totp

from tests.support.factories import RegistrationFactory
from tests.support.features.people import expect, unique_word

_APPOINT_SQL = """
UPDATE accounts_user SET is_staff = true, is_superuser = {is_superuser} WHERE id = {id};
INSERT INTO accounts_user_groups (user_id, group_id)
SELECT {id}, id FROM auth_group WHERE name = 'Moderators';
INSERT INTO otp_totp_totpdevice (
    user_id, name, confirmed, key, step, t0, digits, tolerance, drift, last_t,
    throttling_failure_count
) VALUES ({id}, 'authenticator', true, '{key}', 30, 0, 6, 1, 0, -1, 0)
"""


def sign_in_moderator(
    base_url: str, execute: Callable[[str], object], *, is_superuser: bool = False
) -> dict[str, str]:
    """Creates a moderator, signs them in, and returns the headers for their session.

    `execute` must run SQL in the database of the accounts service.
    """
    name, key = unique_word(), secrets.token_bytes(20)
    identity = RegistrationFactory(username=name, email=f"{name}@example.com")
    with httpx.Client(base_url=base_url, timeout=30) as client:
        user = expect(200, client.post("/users/register", json=identity))["user"]
        execute(_APPOINT_SQL.format(id=user["id"], key=key.hex(), is_superuser=is_superuser))
        client.get("/admin/login/")
        form = {"username": name, "password": identity["password"]}
        form["otp_token"] = f"{totp(key):06}"
        response = client.post("/admin/login/", data=form, headers=_as_headers(client.cookies))
        assert response.status_code == 302, response.text
        return _as_headers(client.cookies)


def case_path(user_id: str) -> str:
    return f"/admin/moderation/case/{user_id}/change/"


def fill_decision(page: httpx.Response, kind: str, **fields: str) -> dict[str, str]:
    """Returns the decision form of a case's page, filled in."""
    [seen] = re.findall(r'name="seen" value="(\d+)"', page.text)
    return {"decide": "1", "kind": kind, "reason": "spam", "seen": seen, **fields}


def _as_headers(cookies: httpx.Cookies) -> dict[str, str]:
    """Returns the cookies as headers, because httpx sends `Secure` cookies only over HTTPS."""
    joined = "; ".join(f"{name}={value}" for name, value in cookies.items())
    return {"Cookie": joined, "X-CSRFToken": cookies["csrftoken"]}
