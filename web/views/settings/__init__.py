"""Serves the pages of a member's settings."""
