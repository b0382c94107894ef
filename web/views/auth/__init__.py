"""Serves the pages for signing up, logging in and authorizing apps."""
