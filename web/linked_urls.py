"""The routes that templates can link to, whether or not this process serves them.

The project's URLconf has only the routes of `SERVICES`, but every process renders error pages.
"""

from web import urls

urlpatterns = [*urls.urlpatterns, *urls.federating_patterns]
