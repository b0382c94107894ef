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
    """Gives the view the id of the tweet."""

    def to_python(self, value: str) -> str:
        return str(tweet_id_of(int(value)))


register_converter(IdConverter, "id")
register_converter(StatusIdConverter, "status")


def _routes(prefix: str, paths: list[str]) -> list[URLPattern]:
    """Fixed paths come first, and then frequent ones. A slash at the end needs no redirect."""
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
