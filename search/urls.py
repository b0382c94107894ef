from collections.abc import Callable
from functools import wraps

from django.http import HttpRequest, HttpResponseBase, HttpResponseRedirect
from django.utils.http import urlencode

from operations.http import routes

View = Callable[..., HttpResponseBase]


def _redirect_browsers(view: View) -> View:
    """A browser that opens the address gets the search page. A request with a token gets JSON."""

    @wraps(view)
    def answer(request: HttpRequest) -> HttpResponseBase:
        is_opened = request.method == "GET" and "HTTP_AUTHORIZATION" not in request.META
        if (
            is_opened
            and request.get_preferred_type(["application/json", "text/html"]) == "text/html"
        ):
            return HttpResponseRedirect(f"/explore?{urlencode({'q': request.GET.get('q', '')})}")
        return view(request)

    return answer


urlpatterns = routes("search")
for route in urlpatterns:
    if str(route.pattern) == "search":
        route.callback = _redirect_browsers(route.callback)
