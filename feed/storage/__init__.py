"""Reads and writes the timelines in Redis."""
