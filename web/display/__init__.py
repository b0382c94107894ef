"""Prepares what the templates show."""
