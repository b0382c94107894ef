"""Measures a tweet's text, and finds its mentions, hashtags and links."""
