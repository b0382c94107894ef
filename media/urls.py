from django.urls import path

from media import names, views
from operations.http import routes

urlpatterns = [path(f"{names.ROUTE}<str:file_name>", views.FileView.as_view()), *routes("media")]
