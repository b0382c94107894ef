"""Parses a query into words, operators and expressions."""
