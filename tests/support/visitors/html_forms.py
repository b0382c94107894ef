"""Sends a page's form as a browser without scripts does."""

from html.parser import HTMLParser
from typing import Any


class _Form(HTMLParser):
    """Collects the values of the form with the field `content`."""

    def __init__(self) -> None:
        super().__init__()
        self.action = ""
        self.values: dict[str, Any] = {}
        self._open = ("", "")  # the tag and the name of the textarea or select that is being read
        self._is_complete = False

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if self._is_complete:
            return
        attributes = {name: value or "" for name, value in attrs}
        name, kind = attributes.get("name", ""), attributes.get("type")
        if tag == "form":
            self.action, self.values = attributes.get("action", ""), {}
        elif tag in ("textarea", "select"):
            self._open = (tag, name)
            if tag == "textarea":
                self.values[name] = ""
        elif tag == "option" and ("selected" in attributes or self._open[1] not in self.values):
            self.values[self._open[1]] = attributes["value"]
        elif tag == "input" and kind == "checkbox":
            if "checked" in attributes:
                self.values.setdefault(name, []).append(attributes.get("value", "on"))
        elif tag == "input" and name and kind != "file":
            self.values[name] = attributes.get("value", "")

    def handle_data(self, data: str) -> None:
        if self._open[0] == "textarea":
            self.values[self._open[1]] = data

    def handle_endtag(self, tag: str) -> None:
        if tag == self._open[0]:
            self._open = ("", "")
        self._is_complete |= tag == "form" and "content" in self.values


def submit(page: Any, **changes: str | list[str] | None) -> Any:
    """Submits the page's composer form, and returns the next page. None unchecks a box."""
    form = _Form()
    form.feed(page.text)
    values = {name: value for name, value in (form.values | changes).items() if value is not None}
    return page.client.post(form.action or page.request["PATH_INFO"], values, follow=True)
