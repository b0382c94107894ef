"""Saves and repairs the tweets of imported archives."""
