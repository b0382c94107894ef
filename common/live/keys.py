"""Names of the keys in Redis for live updates. In a Redis Cluster they are all on one node."""

LOG = "{live}:log"
STATE = "{live}:state"
CONNECTED = "{live}:connected"
SUBSCRIBED = "{live}:subscribed"
COUNTED = "{live}:counted"
WAKEUPS = "{live}:wakeups"


def appended(nonce: str) -> str:
    return f"{{live}}:appended:{nonce}"


def connections(user_id: int) -> str:
    return f"{{live}}:connections:{user_id}"


def redeemed(ticket: str) -> str:
    return f"{{live}}:redeemed:{ticket}"
