"""Waits for the replicas of a Redis Cluster, which replicates asynchronously.

A worker acknowledges its queue messages only after a replica has its writes. So a change to a
timeline is not lost if a master fails: the unacknowledged message is handled again after the
failover.
"""

import redis

from common.errors import NodeDown
from common.redis.nodes import NodeConnection, nodes, pack, thread_connections

_WAIT_SECONDS = 1.0
# A replica that has come back is noticed within this time.
_NODE_REFRESH_SECONDS = 10.0


def wait() -> None:
    """Waits until a replica of each node has this thread's writes.

    Raises `NodeDown` if a node or its replica does not respond. A node without replicas, and a
    server that is not in a cluster, is not waited for.
    """
    if not any(connection.has_written for connection in thread_connections()):
        return
    nodes().refresh(after_seconds=_NODE_REFRESH_SECONDS)
    writers = [
        connection
        for connection in thread_connections()
        if connection.has_written and _has_replica(connection)
    ]
    waiters = [connection for connection in writers if _send_wait(connection)]
    for connection in thread_connections():
        connection.has_written = connection.has_closed_after_writing = False
    replicated_ids = {id(connection) for connection in waiters if _is_replicated(connection)}
    late_writers = [connection for connection in writers if id(connection) not in replicated_ids]
    if late_writers:  # a replica may have died
        nodes().refresh()
        late_writers = [connection for connection in late_writers if _has_replica(connection)]
    if late_writers:
        raise NodeDown(f"no replica of {late_writers[0].node.address} has what was written there")


def _has_replica(connection: NodeConnection) -> bool:
    """Returns whether the connection's node has a replica.

    For a node that has lost its slots, the last known value is used, because its replica may have
    taken over without having received the writes.
    """
    has_replica_by_node = {node: node.has_replica for node in nodes().all()}
    return has_replica_by_node.get(connection.node, connection.node.has_replica)


def _send_wait(connection: NodeConnection) -> bool:
    """Sends WAIT and returns whether it could. WAIT covers only the same connection's writes."""
    if connection.has_closed_after_writing:
        return False
    try:
        connection.send(pack("WAIT", 1, int(_WAIT_SECONDS * 1000)))
    except redis.ConnectionError, redis.TimeoutError:
        return False
    return True


def _is_replicated(connection: NodeConnection) -> bool:
    try:
        (count,) = connection.receive(1)
    except redis.ConnectionError, redis.TimeoutError:
        return False
    return isinstance(count, int) and count > 0
