"""Export and import, as a person does them."""

from zipfile import ZipFile

import pytest
from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import expect

from tests.support.visitors.browsing import PASSWORD, OpenBrowser

pytestmark = [pytest.mark.browser, pytest.mark.long]


def test_jobs_end_without_a_reload(open_browser: OpenBrowser) -> None:
    page = open_browser().register().page
    page.goto("/settings/data")
    page.get_by_label("Password").fill(PASSWORD)
    page.get_by_role("button", name="Make my archive").click()
    with page.expect_download() as download:
        page.get_by_role("link", name="Download (").click()
    assert "index.html" in ZipFile(download.value.path()).namelist()

    page.get_by_label("File", exact=True).set_input_files(
        {"name": "blocked_accounts.csv", "mimeType": "text/csv", "buffer": b"zoe@other.example\n"}
    )
    page.get_by_role("button", name="Import").click()
    page.get_by_role("link", name="Show 1 problem").click()
    expect(page.get_by_text("Line 1")).to_be_visible()
    assert Axe().run(page, options={"preload": False}).violations_count == 0
