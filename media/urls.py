from django.urls import path

from common.file_urls import ROUTE
from media import views
from operations.http import routes

urlpatterns = [
    path(f"{ROUTE}<str:file_name>", views.FileView.as_view()),
    path("media/<str:media_id>/file", views.DocumentView.as_view()),
    *routes("media"),
]
