"""Admits, verifies and applies the activities that other servers send."""
