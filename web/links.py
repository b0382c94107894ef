"""Builds the URL of a page from its route's name: `{{ 'profile'|url(user.username) }}`."""

from django.urls import reverse

from common.memoizing import memoize_small

_MAX_URLS = 2048


@memoize_small(_MAX_URLS)
def url(name: str, *arguments: object) -> str:
    """Raises `NoReverseMatch` for an unknown name, or for arguments that the route refuses.

    Jinja2 builds a link without arguments only once, when it compiles the template.
    """
    return reverse(name, urlconf="web.linked_urls", args=arguments)
