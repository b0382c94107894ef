"""Exports and imports of one's own data."""
