"""Fetches, refreshes and prunes the people and posts of other servers."""
