"""Starts the servers and processes that tests talk to."""
