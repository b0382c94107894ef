from operations.http import routes

urlpatterns = routes("archives")
