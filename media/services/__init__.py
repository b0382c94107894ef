"""Writes of media."""
