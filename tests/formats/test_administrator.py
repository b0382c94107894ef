"""The authenticator app that the released `init` gave an administrator guards only the admin."""

import re
import sys
from pathlib import Path

import pytest

from tests.backups.installations import Installation
from tests.formats.people import email_of, password_of
from tests.formats.released_code import unpack_code
from tests.formats.stored import COMMITS
from tests.formats.variables import NO_OUTGOING_REQUESTS
from tests.support.features.factors import code_of

pytestmark = [pytest.mark.slow, pytest.mark.demo, pytest.mark.long]

# The last step of `init`, which calls `enrol_staff`. Its other steps need a server's backends.
_CREATING = f"""
from twitter_project.installing.administrator import Administrator, create

print(create(Administrator(
    username="olga", email="{email_of("olga")}", password="{password_of("olga")}"
)))
"""


def test_the_administrator_needs_a_code_for_the_admin_but_not_for_the_api(tmp_path: Path) -> None:
    released = Installation(tmp_path)
    unpack_code(COMMITS[4], tmp_path)
    released.program = (sys.executable, str(tmp_path / "manage.py"))
    released.unpack(format=4)
    [key] = re.findall(r"key: +(\w+)", released.succeed("shell", "-c", _CREATING))
    form = {"username": "olga", "password": password_of("olga")}

    with Installation(tmp_path, **NO_OUTGOING_REQUESTS).serve() as site:
        site.log_in("olga")

        factors = site.do("olga", "GET", "/users/me/factors")
        assert (factors["authenticator"], factors["two_factor"]) == (True, False)
        site.ask("", "GET", "/admin/login/")
        with pytest.raises(AssertionError, match="Enter the one-time code"):
            site.submit("/admin/login/", **form)
        site.submit("/admin/login/", **form, otp_token=code_of(key))
        assert site.ask("", "GET", "/admin/").status_code == 200
