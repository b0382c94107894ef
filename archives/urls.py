from archives.serializers import EXPORT_PATH
from archives.views import ExportView
from operations.http import routes

urlpatterns = routes("archives", {EXPORT_PATH: ExportView})
