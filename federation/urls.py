"""The routes for other servers, and for look-ups. They exist only if the site federates."""

from django.urls import include, path, re_path

from common.ids import ID_PATTERN
from federation.views import collections, documents, inbox, webfinger
from operations.http import routes

_ACTOR = f"^(?:site|users/(?P<user_id>{ID_PATTERN}))"
_USER = f"^users/(?P<user_id>{ID_PATTERN})"
_TWEET = f"^tweets/(?P<tweet_id>{ID_PATTERN})"

_patterns = [
    path("inbox", inbox.receive),
    path("site", documents.site_actor),
    re_path(f"{_USER}$", documents.user),
    re_path(f"{_ACTOR}/inbox$", inbox.receive),
    re_path(f"{_ACTOR}/outbox$", collections.outbox),
    re_path(f"{_ACTOR}/featured$", collections.featured),
    re_path(f"{_USER}/(?P<side>followers|following)$", collections.follows),
    re_path(f"{_TWEET}$", documents.note),
    re_path(f"{_TWEET}/activity$", documents.activity),
    re_path(f"{_TWEET}/quotes/(?P<quote_id>{ID_PATTERN})$", documents.stamp),
    re_path(f"{_TWEET}/replies$", collections.replies),
]
urlpatterns = [
    path("ap/", include(_patterns)),
    path(".well-known/webfinger", webfinger.find),
    *routes("federation"),
]
