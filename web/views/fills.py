"""The notice that the site is asking another server for more of a profile or a thread."""

from django.http import HttpResponse

from federation import operations as federation
from web.pages.decorators import signed_in
from web.pages.rendering import render_page
from web.visitors import Request


@signed_in
def state(request: Request, subject_id: int) -> HttpResponse:
    """Responds with 204 while the fill runs, so that the page keeps its notice."""
    fill = federation.poll_fill(subject_id=str(subject_id))
    if fill["is_running"]:
        return HttpResponse(status=204)
    return render_page(request, "fill_result.html", has_news=fill["has_news"])
