"""Reads follows, blocks, mutes and lists."""
