from operations.http import routes

urlpatterns = routes("accounts")
federating_patterns = routes("accounts", needs_federation=True)
