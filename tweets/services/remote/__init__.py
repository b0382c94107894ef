"""Saves the posts of other servers, with their attachments."""
