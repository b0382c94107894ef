"""Saves drafts, with their audience and the people and tweets that they name."""
