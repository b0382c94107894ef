"""Opens the composer with a text, a link or photos that another app has shared."""

from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.utils.text import capfirst

from common.http.multipart import takes_files
from web.forms import uploading
from web.forms.composer_form import fetch_defaults, form_context, separate_autosave
from web.forms.unsent import form_page, submitted_or_saved_form
from web.outdated_pages import takes_any_version
from web.pages.rendering import render_page
from web.visitors import Request, remember_defaults


@takes_files
@takes_any_version
@form_page
def share(request: Request) -> HttpResponse:
    """Never posts. The manifest's `share_target` names the fields."""
    content = _join_texts(request.GET or submitted_or_saved_form(request))
    files = request.FILES.getlist("files")
    uploaded = uploading.upload_files(request, files)
    for error in uploaded.errors:
        messages.error(request, f"{capfirst(error.message)}.")

    defaults = fetch_defaults(request)
    context = form_context(request, {"content": content}, defaults=defaults)
    context |= uploading.attachments_context(QueryDict(), uploaded.attachments)
    context |= separate_autosave(repr([content, *((file.name, file.size) for file in files)]))
    response = render_page(request, "compose.html", **context)
    remember_defaults(response, defaults)
    return response


def _join_texts(form: QueryDict) -> str:
    """Leaves out a title or a URL that the text already has, because many apps send them twice."""
    title, text, url = (form.get(name, "").strip() for name in ("title", "text", "url"))
    lines = ["" if title in text else title, text, "" if url in text else url]
    return "\n".join(filter(None, lines))
