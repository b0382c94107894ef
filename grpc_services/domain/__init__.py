"""Holds the types and rules that services share, apart from the transport."""
