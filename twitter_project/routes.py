"""Middleware for one route or a group of them, so that the other routes don't pay for it."""

from collections.abc import Callable, Sequence
from functools import wraps
from typing import Any

from django.http import HttpRequest, HttpResponseBase
from django.urls import URLPattern, URLResolver
from django.utils.decorators import decorator_from_middleware
from django.utils.deprecation import MiddlewareMixin

Handler = Callable[[HttpRequest], HttpResponseBase]
View = Callable[..., Any]
Decorator = Callable[[View], View]
Included = tuple[Any, str | None, str | None]  # of `include()`, and of a site's `urls`


def route_middleware(*middleware: Callable[..., Any]) -> Decorator:
    """Runs this middleware around the view, in this order.

    An exception of the view passes it: Django makes the response of it later.
    """

    def decorate(view: View) -> View:
        for factory in reversed(middleware):
            has_hooks = isinstance(factory, type) and issubclass(factory, MiddlewareMixin)
            view = (decorator_from_middleware if has_hooks else _around)(factory)(view)
        return view

    return decorate


def _around(factory: Callable[..., Any]) -> Decorator:
    """For middleware without hooks. It is made for each request, with the view's arguments."""

    def decorate(view: View) -> View:
        @wraps(view)
        def answer(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
            response: HttpResponseBase = factory(lambda it: view(it, *args, **kwargs))(request)
            return response

        return answer

    return decorate


def decorated(included: Included, *decorators: Decorator) -> Included:
    """Decorates every view of a group of routes; the first decorator is outermost."""
    urls, app_name, namespace = included
    routes = urls if isinstance(urls, list) else urls.urlpatterns
    return _decorate(routes, decorators), app_name, namespace


def _decorate(
    routes: Sequence[URLPattern | URLResolver], decorators: Sequence[Decorator]
) -> list[URLPattern | URLResolver]:
    made: list[URLPattern | URLResolver] = []
    for route in routes:
        if isinstance(route, URLResolver):
            nested = _decorate(route.url_patterns, decorators)
            made.append(
                URLResolver(
                    route.pattern, nested, route.default_kwargs, route.app_name, route.namespace
                )
            )
            continue
        view: View = route.callback
        for decorate in reversed(decorators):
            view = decorate(view)
        made.append(URLPattern(route.pattern, view, route.default_args, route.name))
    return made
