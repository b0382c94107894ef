"""Reads sessions, second factors, identities and the grants of apps."""
