"""Lets pages on the origins of CORS_ALLOWED_ORIGINS call the API, without cookies."""

from corsheaders.middleware import CorsMiddleware
from django.http import HttpRequest
from django.urls import is_valid_path

from common.http.views import APIView


class ApiCors(CorsMiddleware):
    def is_enabled(self, request: HttpRequest) -> bool:
        """Enables CORS only for API views, because the website and the admin use cookies."""
        match = is_valid_path(request.path_info)
        return issubclass(getattr(match.func, "cls", object), APIView) if match else False
