"""Web Push, apart from its writes, which are in `notifications.services`."""
