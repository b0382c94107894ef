"""The HTTP server: everything that happens to a request before and after its view."""
