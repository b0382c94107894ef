"""Describes this site: its name, its colours and who may read it."""
