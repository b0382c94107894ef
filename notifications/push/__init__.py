"""Web Push: keys, payloads and encryption. The database writes are in `notifications.services`."""
