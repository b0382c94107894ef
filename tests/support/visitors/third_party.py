"""A third-party app, which calls Mastodon's API. It checks the types of every response."""

import re
from functools import cache
from types import NoneType, UnionType
from typing import Any, Literal, Union, get_args, get_origin, get_type_hints, is_typeddict
from urllib.parse import urlencode

import orjson
from django.test import Client

from accounts import services
from accounts.models import App, User
from common.ids import STATUS_ID_OFFSET
from mastodon_api.endpoints import DECLARED, find_endpoint

EVERYTHING = "read write follow push"
REDIRECT_URI = "myapp://callback"

_TIME_PATTERN = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z")
_BOUND_WITH_ZERO = re.compile(r"(max|min)_id=0")
_URL_FIELDS = {"url", "uri", "avatar", "avatar_static", "header", "header_static", "preview_url"}
_STATUS_ID_FIELDS = {"in_reply_to_id", "status_id", "quoted_status_id"}

_get_hints = cache(get_type_hints)


class AppClient:
    """A client of the Mastodon API. A path without a leading slash is relative to /api/v1/."""

    def __init__(self, token: str | None = None) -> None:
        self.token = token
        self.client = Client(headers={"Authorization": f"Bearer {token}"} if token else {})

    def ask(self, method: str, path: str, **params: Any) -> Any:
        """Sends a request and returns the response, whatever its status."""
        url = path if path.startswith(("/", "http")) else f"/api/v1/{path}"
        if method == "GET":
            query = {name + "[]" * isinstance(value, list): value for name, value in params.items()}
            return check(self.client.get(url, query or None))
        return check(self.client.generic(method, url, orjson.dumps(params), "application/json"))

    def get(self, path: str, **params: Any) -> Any:
        return self._succeed("GET", path, params)

    def post(self, path: str, **params: Any) -> Any:
        return self._succeed("POST", path, params)

    def put(self, path: str, **params: Any) -> Any:
        return self._succeed("PUT", path, params)

    def patch(self, path: str, **params: Any) -> Any:
        return self._succeed("PATCH", path, params)

    def delete(self, path: str, **params: Any) -> Any:
        return self._succeed("DELETE", path, params)

    def refusal(self, method: str, path: str, **params: Any) -> tuple[int, str]:
        response = self.ask(method, path, **params)
        assert response.status_code >= 400, response.content
        return response.status_code, response.json()["error"]

    def _succeed(self, method: str, path: str, params: dict[str, Any]) -> Any:
        response = self.ask(method, path, **params)
        assert response.status_code == 200, response.content
        return response.json()


def register_app(**params: Any) -> dict[str, Any]:
    defaults = {"client_name": "Chirper", "redirect_uris": REDIRECT_URI, "scopes": EVERYTHING}
    return AppClient().post("apps", **defaults | params)


def authorize_url(app: dict[str, Any], **params: str) -> str:
    defaults = {
        "response_type": "code",
        "client_id": app["client_id"],
        "redirect_uri": app["redirect_uris"][0],
        "scope": " ".join(app["scopes"]),
    }
    return f"/oauth/authorize?{urlencode(defaults | params)}"


def app_of(user: User | None, scope: str = EVERYTHING) -> AppClient:
    """Returns a client with an OAuth token for the user, or with an app-only token for None."""
    app: App = services.register_app(
        name="Chirper", website="", redirect_uris=[REDIRECT_URI], scope=scope
    )[0]
    return AppClient(services.create_grant(app=app, user=user, scope=scope))


def check(response: Any) -> Any:
    """Fails unless the response has exactly the type that its endpoint declares."""
    assert response["Access-Control-Allow-Origin"] == "*"
    if response.status_code >= 400:
        assert isinstance(response.json()["error"], str)
        return response
    assert not _BOUND_WITH_ZERO.search(response.get("Link", ""))
    check_numbers(response.json())
    route = "/" + response.resolver_match.route.removesuffix("/")
    function = find_endpoint(DECLARED[route], response.request["REQUEST_METHOD"]).function
    kind = _get_hints(getattr(function, "func", function))["return"]
    problem = find_problem(response.json(), dict[str, None] if kind is NoneType else kind, route)
    assert problem is None, problem
    return response


def check_numbers(value: Any) -> Any:
    """Fails if JavaScript would round a number in this JSON."""
    if isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            check_numbers(item)
    elif isinstance(value, int | float):
        assert abs(value) < 2**53, f"JavaScript rounds {value}"
    return value


def find_problem(value: Any, kind: Any, where: str) -> str | None:
    origin, arguments = get_origin(kind), get_args(kind)
    mismatch = f"{where}: {value!r} is no {kind}"
    if origin in (Union, UnionType):
        problems = [find_problem(value, option, where) for option in arguments]
        return None if None in problems else problems[0]
    if origin is Literal:
        return None if value in arguments else mismatch
    if is_typeddict(kind):
        return _find_in_object(value, kind, where) if isinstance(value, dict) else mismatch
    if origin in (list, dict):
        if not isinstance(value, origin):
            return mismatch
        items = value.values() if origin is dict else value
        return next(
            filter(None, (find_problem(item, arguments[-1], f"{where}[]") for item in items)), None
        )
    allowed = {float: (int, float), None: (NoneType,)}.get(kind, (kind,))
    return None if type(value) in allowed else mismatch


def _find_in_object(value: dict[str, Any], kind: Any, where: str) -> str | None:
    hints = _get_hints(kind)
    if wrong_keys := (kind.__required_keys__ - value.keys()) | (value.keys() - hints.keys()):
        return f"{where}: {kind.__name__} lacks or has too many of {sorted(wrong_keys)}"
    for name, item in value.items():
        if problem := find_problem(item, hints[name], f"{where}.{name}"):
            return problem
        if isinstance(item, str) and not _is_well_formed(kind.__name__, name, item):
            return f"{where}.{name}: {item!r} has the wrong form"
    return None


def _is_well_formed(entity: str, name: str, text: str) -> bool:
    if name.endswith("_at") and name != "last_status_at":
        return bool(_TIME_PATTERN.fullmatch(text))
    if name in _STATUS_ID_FIELDS or (entity, name) == ("Status", "id"):
        return len(text) == 19 and int(text) > STATUS_ID_OFFSET
    if name == "id" or name.endswith("_id"):
        return text == "0" or not (text.isdecimal() and text.startswith("0"))
    return text.startswith("http") if name in _URL_FIELDS and entity != "InstanceV1" else True
