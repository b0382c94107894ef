"""The chooser of the language in which the site speaks."""

from django.contrib import messages
from django.http import HttpResponse
from django.utils.translation import gettext as _

from accounts import operations as accounts
from common.languages import is_offered
from web import page_languages
from web.pages.decorators import page
from web.pages.redirects import redirect_back
from web.visitors import Request


@page
def choose(request: Request) -> HttpResponse:
    """Saves the language. Strangers may choose one, too, even on a members-only site."""
    language = request.POST.get("language", "")
    response = redirect_back(request, "/settings")
    if not is_offered(language):
        messages.error(request, _("This site does not offer that language."))
        return response
    if request.visitor:
        accounts.update_preferences(page_language=language)
    page_languages.remember(response, language, is_stranger=not request.visitor)
    return response
