"""Queues this site's activities, and sends them to other servers."""
