"""Writes sessions, second factors, identities and the grants of apps."""
