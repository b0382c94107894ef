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
Included = tuple[Any, str | None, str | None]  # the result of `include()`, or a site's `urls`


def route_middleware(*middleware: Callable[..., Any]) -> Decorator:
    """Runs this middleware around the view, in this order.

    A view's exception propagates through the middleware. Django converts the exception to a
    response later.
    """

    def decorate(view: View) -> View:
        for factory in reversed(middleware):
            decorator = _as_decorator(factory)
            view = decorator(view)
        return view

    return decorate


def _as_decorator(factory: Callable[..., Any]) -> Decorator:
    if isinstance(factory, type) and issubclass(factory, MiddlewareMixin):  # it has hooks
        return decorator_from_middleware(factory)
    return _wrap_with_middleware(factory)


def _wrap_with_middleware(factory: Callable[..., Any]) -> Decorator:
    """Turns middleware that has no `process_*` hooks into a view decorator.

    The middleware is instantiated for each request, so that it can pass on the view's arguments.
    """

    def decorate(view: View) -> View:
        @wraps(view)
        def wrapper(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
            handler: Handler = factory(lambda inner_request: view(inner_request, *args, **kwargs))
            return handler(request)

        return wrapper

    return decorate


def decorate_routes(included: Included, *decorators: Decorator) -> Included:
    """Decorates every view of a group of routes; the first decorator is outermost."""
    urls, app_name, namespace = included
    routes = urls if isinstance(urls, list) else urls.urlpatterns
    return _decorate(routes, decorators), app_name, namespace


def _decorate(
    routes: Sequence[URLPattern | URLResolver], decorators: Sequence[Decorator]
) -> list[URLPattern | URLResolver]:
    decorated_routes: list[URLPattern | URLResolver] = []
    for route in routes:
        if isinstance(route, URLResolver):
            nested_routes = _decorate(route.url_patterns, decorators)
            decorated_routes.append(
                URLResolver(
                    route.pattern,
                    nested_routes,
                    route.default_kwargs,
                    route.app_name,
                    route.namespace,
                )
            )
            continue
        view: View = route.callback
        for decorate in reversed(decorators):
            view = decorate(view)
        decorated_routes.append(URLPattern(route.pattern, view, route.default_args, route.name))
    return decorated_routes
