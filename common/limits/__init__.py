"""Defines the limits that several services share, or that the help names."""
