"""A thief has the password, the mailbox and an earlier session of alice."""

import re

from django.core.cache import caches
from django.test import Client, override_settings
from rest_framework.test import APIClient

from accounts import services
from accounts.mail import texts
from accounts.models import Identity, User
from accounts.services.auth.password_reset import make_link
from tests.support.factories import PASSWORD
from tests.support.features.factors import PasskeyDevice, client_of
from tests.support.features.sessions import log_in, refresh
from tests.support.servers.small_provider import DORA, SmallProvider
from tests.support.visitors.third_party import AppClient, app_of, authorize_url, register_app
from tests.unit.accounts.auth.factors.steps import (
    CREDENTIALS,
    begin_login,
    is_signed_in,
)


class Thief:
    """Each `by_` method returns whether the thief got in."""

    def __init__(self, user: User) -> None:
        self.user, self.api = user, APIClient()
        self.session, self.browser = log_in(self.api).json(), begin_login()
        self.app, self.registration = app_of(user), register_app()
        consent = self.browser.post(authorize_url(self.registration), {"allow": ""})
        [self.app_code] = re.findall(r"code=([\w-]+)", consent["Location"])

    def by_api(self) -> bool:
        return log_in(self.api).status_code == 200

    def by_page(self) -> bool:
        browser = begin_login()
        browser.post("/login/code", {"code": "", "passkey": ""})
        PasskeyDevice().use_in(browser, "/login/code")
        PasskeyDevice().use_in(browser)
        return is_signed_in(browser)

    def by_api_while_suspended(self) -> bool:
        services.suspend(user_id=self.user.id)
        return self.api.post("/users/login/suspended", CREDENTIALS).status_code == 200

    def by_page_while_suspended(self) -> bool:
        services.suspend(user_id=self.user.id)
        return begin_login().get("/suspended").status_code == 200

    def by_reset_link(self) -> bool:
        form = {"link": make_link(self.user), "new_password": "another one"}
        self.api.post("/users/reset", form)
        Client().post("/forgot", form)
        return User.objects.get(id=self.user.id).check_password("another one")

    def by_refresh(self) -> bool:
        return refresh(self.api, self.session["refresh"]).status_code == 200

    def by_confirming_the_address(self) -> bool:
        User.objects.update(email_state="unconfirmed")
        form = {"link": texts.make_link(self.user.id, self.user.email)}
        return client_of(self.session).post("/users/me/email/confirm", form).status_code == 200

    def by_renaming(self) -> bool:
        form = {"username": "alicia", "password": PASSWORD}
        return client_of(self.session).post("/users/me/username", form).status_code == 200

    def by_adding_a_factor(self) -> bool:
        return (
            client_of(self.session).post("/users/me/factors/authenticator/key").status_code == 200
        )

    def by_app_token(self) -> bool:
        return self.app.ask("GET", "/api/v1/accounts/verify_credentials").status_code == 200

    def by_consent(self) -> bool:
        return (
            "code="
            in self.browser.post(authorize_url(self.registration), {"allow": ""})["Location"]
        )

    def by_making_a_token(self) -> bool:
        form = {"name": "Bot", "scopes": "read", "key": "1", "password": PASSWORD}
        return 'id="token"' in self.browser.post("/settings/apps/token", form).text

    def by_earlier_consent(self) -> bool:
        uri = self.registration["redirect_uris"][0]
        return self._ask_oauth(
            grant_type="authorization_code", code=self.app_code, redirect_uri=uri
        )

    def by_password_grant(self) -> bool:
        return self._ask_oauth(grant_type="password", username="alice", password=PASSWORD)

    def by_admin_form(self) -> bool:
        return self._open_admin({"username": "alice", "password": PASSWORD})

    def by_admin_button(self) -> bool:
        return self._open_admin({"continue": str(self.user.id)})

    def by_provider(self) -> bool:
        return is_signed_in(self._visit_provider(is_linked=True))

    def by_linking(self) -> bool:
        return self._link(email=self.user.email)

    def by_linking_with_the_mailbox(self) -> bool:
        return self._link(email="thief@example.com")

    def _link(self, *, email: str) -> bool:
        browser = self._visit_provider(is_linked=False, email=email)
        return is_signed_in(browser) or Identity.objects.exists()

    def _visit_provider(self, *, is_linked: bool, **claims: str) -> Client:
        browser = Client()
        caches["process"].clear()
        with SmallProvider() as provider, override_settings(**provider.variables):
            if is_linked:
                Identity.objects.create(
                    user_id=self.user.id, issuer=provider.url, subject=DORA["sub"]
                )
            provider.visit(browser, **claims)
            browser.post("/login/sso/account", {"account": "alice", "password": PASSWORD})
            link = texts.make_link(self.user.id, self.user.email, texts.LINKING)
            browser.post("/login/sso/link", {"link": link})
        return browser

    def _ask_oauth(self, **form: str) -> bool:
        form |= {name: self.registration[name] for name in ("client_id", "client_secret")}
        body = AppClient().ask("POST", "/oauth/token", **form).json()
        assert body.get("error") in (None, "invalid_grant")
        return "access_token" in body

    def _open_admin(self, form: dict[str, str]) -> bool:
        User.objects.update(is_staff=True)
        self.browser.post("/admin/login/", form)
        return self.browser.get("/admin/").status_code == 200
