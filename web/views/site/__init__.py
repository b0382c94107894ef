"""Serves the pages about the site itself, and its manifest and icons."""
