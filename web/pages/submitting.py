"""Shows a form, saves it, and shows it again with its errors."""

from collections.abc import Callable
from typing import Any

from django.http import HttpResponse

from common.errors import ServiceError, Unauthenticated
from web.pages.errors import errors_by_field
from web.pages.rendering import render_page
from web.visitors import (
    Request,
)


def handle_form(
    request: Request, template: str, save: Callable[[], HttpResponse], **context: Any
) -> HttpResponse:
    """Calls `save` for a POST. Renders the form for a GET, or with errors if `save` fails."""
    if request.method != "POST":
        return render_page(request, template, **context)
    try:
        return save()
    except Unauthenticated:
        raise
    except ServiceError as error:
        return render_page(request, template, status=422, errors=errors_by_field(error), **context)
