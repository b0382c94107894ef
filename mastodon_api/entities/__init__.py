"""Mastodon's entities as types, and pure functions that make them from the JSON of operations."""
