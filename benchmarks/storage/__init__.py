"""Simulates a year of a site that follows busy remote accounts, and records each table's size.

It runs in a process and a database of its own (`year`), because it sets the clock forward. The
other servers exist only in memory (`servers`).
"""
