"""Audits, examines and seeds an installation, across all services."""
