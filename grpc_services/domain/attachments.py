"""Decides which attachments fit into one post."""

from collections.abc import Collection

from common.limits.media import MAX_PER_TWEET


def fit_together(kinds: Collection[str]) -> bool:
    """Documents combine with anything. The rest are images, or one video, GIF or sound."""
    others = [kind for kind in kinds if kind != "file"]
    return len(kinds) <= MAX_PER_TWEET and (len(others) <= 1 or set(others) == {"image"})
