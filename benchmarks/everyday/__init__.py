"""A small site on one server, and the calls that its members make all day.

Everything goes through HTTP, as it does for real clients.
"""
