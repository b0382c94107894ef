"""Defines the limits on media, passwords and request rates that several services share."""
