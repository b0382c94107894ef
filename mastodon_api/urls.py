"""The gateway's routes, apart from those of `mastodon_api.streaming`."""

from django.urls import URLPattern, path, register_converter
from django.urls.converters import StringConverter

from mastodon_api import views  # noqa: F401 declares the endpoints
from mastodon_api.endpoints import DECLARED, make_view
from mastodon_api.ids import tweet_id_of

_FREQUENT_SUFFIXES = ("/statuses", "/context", "/favourite")


class IdConverter(StringConverter):
    regex = r"[0-9]{1,19}"

    def to_python(self, value: str) -> str:
        return str(int(value))


class StatusIdConverter(IdConverter):
    """Converts a status's id in the URL to its tweet's id."""

    def to_python(self, value: str) -> str:
        return str(tweet_id_of(int(value)))


register_converter(IdConverter, "id")
register_converter(StatusIdConverter, "status")


def _routes(prefix: str, paths: list[str]) -> list[URLPattern]:
    """Builds the routes, with fixed paths first and frequently used paths next.

    Each path is also routed with a trailing slash, which avoids a redirect.
    """
    ordered = sorted(paths, key=lambda name: ("<" in name, not name.endswith(_FREQUENT_SUFFIXES)))
    view_by_path = {name: make_view(DECLARED[name]) for name in ordered}
    return [
        path(name.removeprefix(prefix) + slash, view)
        for slash in ("", "/")
        for name, view in view_by_path.items()
    ]


_api_routes = _routes("/api/", [name for name in DECLARED if name.startswith("/api/")])

api_patterns = [*_api_routes, path("<path:unknown>", make_view({}))]  # below /api/
other_patterns = _routes("/", [name for name in DECLARED if not name.startswith("/api/")])
