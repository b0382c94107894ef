"""Implements tokens, passkeys, OAuth and the limits on log-in attempts."""
