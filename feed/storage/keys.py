"""Names of the feed's keys in Redis. README.md describes each key.

The part in braces decides the slot in a Redis Cluster, so the keys of one user are on one node.
Cached tweets, authors and marks have their names in `hydration.codec`.
"""

TIMELINE = "feed"


def timeline(user_id: int) -> str:
    return f"{TIMELINE}:{user_id}"


def older(user_id: int) -> str:
    return f"older:{{feed:{user_id}}}"


def follow(user_id: int, author_id: int) -> str:
    """Returns the key that stores the last follow or unfollow applied to the user's timeline."""
    return f"follow:{{feed:{user_id}}}:{author_id}"


def unfollowed(author_id: int) -> str:
    return f"unfollows:{author_id}"
