"""Checks that every component of the system responds, has a supported version, and is healthy.

A check yields findings of one line each. A finding with a remedy is a problem or a warning.
"""
