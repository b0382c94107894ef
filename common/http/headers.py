"""Sets the headers that every response has, at a fraction of Django's cost.

Django checks the encoding of each name and value, which for some twenty headers takes 5% of a
request's time. These headers hold only our own constants, numbers and times, never a user's text.
"""

from collections.abc import Mapping

from django.http import HttpResponseBase


def add_trusted_headers(response: HttpResponseBase, headers: Mapping[str, str]) -> None:
    """Adds the headers without validation. Keeps any header that the response already has."""
    header_store: dict[str, tuple[str, str]] = vars(response.headers)["_store"]
    for header in headers.items():
        header_store.setdefault(header[0].lower(), header)
