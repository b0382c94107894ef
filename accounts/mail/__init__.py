"""Writes and sends e-mails."""
