"""Writes a user's archive: JSON lines, CSV files for Mastodon, HTML pages, and the media."""
