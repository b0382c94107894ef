"""Reads the forms that a browser sends."""
