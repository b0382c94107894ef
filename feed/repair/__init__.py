"""Builds missing timelines, and compares existing ones with the database."""
