"""Writes follows, blocks, mutes and lists."""
