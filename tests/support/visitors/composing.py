"""Steps in the composer, for a Playwright browser with scripts."""

from playwright.sync_api import Locator, Page


def choose_audience(form: Locator | Page, name: str) -> None:
    form.locator(".audiences summary").click()
    form.get_by_role("group", name="Audience").get_by_text(name, exact=True).click()


def open_picture(form: Locator | Page, number: int) -> Locator:
    """Opens the picture with this number, and returns the field of its description."""
    form.get_by_role("button", name=f"Describe picture {number}", exact=True).click()
    return form.get_by_label(f"Description of picture {number}", exact=True)


def describe_picture(form: Locator | Page, number: int, text: str) -> None:
    open_picture(form, number).fill(text)
    form.get_by_role("button", name="Done").click()
