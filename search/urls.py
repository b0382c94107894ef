from collections.abc import Callable
from functools import wraps

from django.http import HttpRequest, HttpResponseBase, HttpResponseRedirect
from django.utils.http import urlencode

from operations.http import routes

View = Callable[..., HttpResponseBase]


def _redirect_browsers(view: View) -> View:
    """Redirects browsers to the search page. A request with a token still gets JSON."""

    @wraps(view)
    def wrapper(request: HttpRequest) -> HttpResponseBase:
        is_anonymous_get = request.method == "GET" and "HTTP_AUTHORIZATION" not in request.META
        if (
            is_anonymous_get
            and request.get_preferred_type(["application/json", "text/html"]) == "text/html"
        ):
            return HttpResponseRedirect(f"/explore?{urlencode({'q': request.GET.get('q', '')})}")
        return view(request)

    return wrapper


urlpatterns = routes("search")
for route in urlpatterns:
    if str(route.pattern) == "search":
        route.callback = _redirect_browsers(route.callback)
