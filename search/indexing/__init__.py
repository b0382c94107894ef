"""Chooses a tweet's index, and rebuilds and checks the indexes."""
