"""Reads and writes the formats of ActivityPub. Nothing here uses a database or the network."""
