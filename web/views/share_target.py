"""Opens the composer with a text, a link or photos that another app has shared."""

from urllib.parse import urlencode

from django.contrib import messages
from django.http import HttpResponse, HttpResponseRedirect, QueryDict
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import gettext as _

from common.http.multipart import takes_files
from common.limits.media import MAX_PER_TWEET
from web.forms import uploading
from web.forms.unsent import form_page, submitted_or_saved_form
from web.outdated_pages import takes_any_version
from web.views.composing import render_prefilled
from web.visitors import Request

# By default, nginx allows 4 kB for all headers of a response. A longer text gets no redirect.
_MAX_QUERY_BYTES = 2500


@takes_files
@takes_any_version
@form_page
def share(request: Request) -> HttpResponse:
    """Never posts. It redirects, so that a reload keeps everything and uploads nothing again.

    The manifest's `share_target` names the fields.
    """
    files = request.FILES.getlist("files")
    if len(files) > MAX_PER_TWEET:
        problem = _("Only the first %(limit)s pictures fit into a post.")
        messages.error(request, problem % {"limit": MAX_PER_TWEET})
    uploaded = uploading.upload_files(request, files[:MAX_PER_TWEET])
    for error in uploaded.errors:
        messages.error(request, f"{capfirst(error.message)}.")

    content = _join_texts(request.GET or submitted_or_saved_form(request))
    ids = [attachment["id"] for attachment in uploaded.attachments]
    query = urlencode({"content": content, "media_id": ids}, doseq=True)
    if len(query) > _MAX_QUERY_BYTES:
        return render_prefilled(request, QueryDict(query))
    return HttpResponseRedirect(f"{reverse('compose')}?{query}", status=303)


def _join_texts(form: QueryDict) -> str:
    """Leaves out a title or a URL that the text already has, because many apps send them twice."""
    title, text, url = (form.get(name, "").strip() for name in ("title", "text", "url"))
    lines = ["" if title in text else title, text, "" if url in text.split() else url]
    return "\n".join(filter(None, lines))
