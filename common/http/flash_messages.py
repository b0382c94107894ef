"""Stores flash messages in a cookie that survives a return from another site."""

from typing import Any

from django.contrib.messages.storage.cookie import CookieStorage


class LaxCookieStorage(CookieStorage):
    """Makes the cookie `Lax`. Django would make it `Strict`, like that of the admin's session.

    Browsers withhold a `Strict` cookie during redirects that began on another site, so nobody would
    learn why single sign-on failed.
    """

    def update(self, response: Any) -> Any:
        unstored_messages = super().update(response)
        if self.cookie_name in response.cookies:
            response.cookies[self.cookie_name]["samesite"] = "Lax"
        return unstored_messages
