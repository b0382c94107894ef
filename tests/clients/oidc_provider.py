"""Runs npm's oidc-provider on 127.0.0.1 and a site on `localhost`, so that cookies cross sites."""

import json
import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from playwright.sync_api import Page

from deploy.local import ports
from deploy.local.probes import responds
from deploy.local.processes import Process
from tests.browser.steps import press
from tests.support.plugins.programs import require_program
from tests.support.servers.serving import FAST_SIGNUP_ENV, start

Person = dict[str, Any]  # the claims


@contextmanager
def run_provider(folder: Path, site_url: str) -> Iterator[dict[str, str]]:
    """Yields the variables that make the site use this provider."""
    issuer = f"http://127.0.0.1:{ports.find_free()}"
    variables = {
        "SITE_URL": site_url,
        "OIDC_ISSUER": issuer,
        "OIDC_NAME": "Acme ID",
        "OIDC_CLIENT_ID": "microblog",
        "OIDC_CLIENT_SECRET": secrets.token_hex() + "+%:/",  # these need percent-encoding
    }
    process = Process(
        folder / "provider.log",
        str(Path(__file__).with_suffix(".cjs")),
        program=[str(require_program("node"))],
        NODE_PATH=str(require_program("oidc-provider") / "node_modules"),
        **variables,
    )
    try:
        process.wait_until(lambda: responds(f"{issuer}/jwks"))
        yield variables
    finally:
        process.terminate()
        process.wait()


@contextmanager
def run_site(folder: Path, data: Path, **settings: str) -> Iterator[str]:
    """Yields the URL of a site that has its own provider."""
    port = ports.find_free()
    with run_provider(folder, f"http://localhost:{port}") as variables:
        settings |= FAST_SIGNUP_ENV | variables | {"OIDC_MODERATORS": "groups=moderators"}
        with start("serve", folder, "--no-seed", port=port, copy_of=data, **settings):
            yield variables["SITE_URL"]


def make_person(**claims: object) -> Person:
    name = f"u{secrets.token_hex(5)}"
    return {
        "sub": secrets.token_hex(),
        "preferred_username": name,
        "email": f"{name}@example.com",
        "email_verified": True,
        "groups": ["staff"],
        **claims,
    }


def pass_provider(page: Page, person: Person, link: str = "Log in with Acme ID") -> None:
    """Follows the link to the provider, logs in there, and waits for the site's next page."""
    page.get_by_role("link", name=link).click()
    page.get_by_label("Claims").fill(json.dumps(person))
    press(page, "Sign in")
    page.wait_for_url("*://localhost:*/**")


def join(page: Page, person: Person) -> None:
    page.goto("/login")
    pass_provider(page, person)
    press(page, "Create account")
    page.wait_for_url("/welcome")
