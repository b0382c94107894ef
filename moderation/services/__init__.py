"""All database writes of the moderation service."""
