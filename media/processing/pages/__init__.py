"""Reads the title, description and image of a linked page."""
