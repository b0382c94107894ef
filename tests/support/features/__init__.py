"""Holds the steps and fixtures of each feature's tests."""
