"""Splits tweets and queries into tokens."""
