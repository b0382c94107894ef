from common.redis.in_process import _SERVER, Connection
from deploy.local.conditions import wait_until


def test_an_expired_key_is_freed_although_nobody_reads_it() -> None:
    connection = Connection(protocol=2)

    def is_kept_after(*command: object) -> bool:
        connection.send_command(*command)
        connection.receive(1)
        return b"fragment" in _SERVER.dbs[0]._dict

    assert is_kept_after("SET", "fragment", "{}", "PX", 5)
    wait_until(lambda: not is_kept_after("PING"))
