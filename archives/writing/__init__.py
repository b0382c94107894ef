"""Writes a user's archive: JSON lines, CSV files for Mastodon, pages to read, and the media."""
