"""Keeps a slow or failed server from stopping its callers."""
