"""Defines the scopes of access tokens, and the tokens for appeals and unsubscribing."""
