"""The threads of a site in one process share their connections to PostgreSQL."""

from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, closing, suppress

import pytest
from django.db import DataError, OperationalError, connections
from django.db.transaction import atomic  # noqa: TID251 no service uses this alias

from common.errors import is_outage
from common.postgresql import deadlines, pool, sharing, waiting
from common.postgresql.base import DatabaseWrapper
from deploy.local.conditions import wait_until
from deploy.local.readiness import connect

pytestmark = [pytest.mark.real, pytest.mark.django_db(transaction=True)]

ALIAS = "shared"

NewThread = Callable[..., DatabaseWrapper]


@pytest.fixture
def new_thread(transactional_db: None, monkeypatch: pytest.MonkeyPatch) -> Iterator[NewThread]:
    """Makes the wrapper that Django would give to another thread."""
    shared_pool = pool.Pool()
    monkeypatch.setitem(pool._pools, ALIAS, shared_pool)
    options = connections["default"].settings_dict

    def make(**overrides: object) -> DatabaseWrapper:
        return DatabaseWrapper(options | overrides, ALIAS)

    connections[ALIAS] = make()  # for `atomic`
    yield make
    del connections[ALIAS]
    deadlines.set_for_process(None)
    waiting.forget_hangs()
    for connection in shared_pool._idle:
        connection.close()
    assert shared_pool._borrowed_count == 0


def run(wrapper: DatabaseWrapper, sql: str = "SELECT pg_backend_pid()") -> object:
    with wrapper.cursor() as cursor:
        cursor.execute(sql)
        return cursor.fetchone()[0]


def count_backends(pids: set[object]) -> int:
    with closing(connect("accounts")) as other, other.cursor() as cursor:
        cursor.execute("SELECT count(*) FROM pg_stat_activity WHERE pid = ANY(%s)", [list(pids)])
        return int(cursor.fetchone()[0])


def test_threads_that_take_turns_use_one_connection(new_thread: NewThread) -> None:
    assert len({run(new_thread()) for _ in range(30)}) == 1


def test_a_transaction_keeps_its_connection_until_the_commit(new_thread: NewThread) -> None:
    pids_after_commit = []
    with atomic(ALIAS):
        pid = run(connections[ALIAS])
        assert run(new_thread()) != pid
        assert run(connections[ALIAS]) == pid
        connections[ALIAS].on_commit(lambda: pids_after_commit.append(run(new_thread())))

    assert pids_after_commit == [pid]


def test_an_open_cursor_keeps_its_connection(new_thread: NewThread) -> None:
    wrapper = new_thread()
    with wrapper.cursor():
        pid = run(wrapper)
        assert run(new_thread()) != pid


def test_a_failed_transaction_leaves_a_clean_connection(new_thread: NewThread) -> None:
    pid = run(new_thread())
    with suppress(DataError), atomic(ALIAS):
        run(connections[ALIAS], "SELECT 1 / 0")

    assert run(new_thread()) == pid


def test_a_thread_that_never_opened_a_connection_sends_wakeups(new_thread: NewThread) -> None:
    opener, borrower = new_thread(), new_thread()
    assert run(opener) == run(borrower)
    assert borrower.execute_wrappers == opener.execute_wrappers != []


@pytest.mark.parametrize("is_same_thread", [False, True])
def test_a_dead_connection_is_not_lent(
    new_thread: NewThread, monkeypatch: pytest.MonkeyPatch, is_same_thread: bool
) -> None:
    monkeypatch.setattr(sharing, "_TRUSTED_SECONDS", 0.0)
    wrapper = new_thread()
    pid = run(wrapper)
    run(connections["default"], f"SELECT pg_terminate_backend({pid}, 10000)")

    assert run(wrapper if is_same_thread else new_thread()) != pid


def test_a_thread_gets_its_last_connection_if_that_is_free(new_thread: NewThread) -> None:
    first, second = new_thread(), new_thread()
    with first.cursor():
        second_pid = run(second)

    assert run(second) == second_pid != run(first)


def test_an_old_connection_is_replaced_after_the_commits_callbacks(new_thread: NewThread) -> None:
    connections[ALIAS] = new_thread(CONN_MAX_AGE=0)
    later_pids = []
    with atomic(ALIAS):
        pid = run(connections[ALIAS])
        connections[ALIAS].on_commit(lambda: later_pids.append(run(new_thread())))

    [later_pid] = later_pids
    assert later_pid != pid


def test_a_thread_goes_on_after_a_missed_deadline_in_a_transaction(new_thread: NewThread) -> None:
    deadlines.set_for_process(0.5)
    with pytest.raises(OperationalError), atomic(ALIAS):
        run(connections[ALIAS], "SELECT pg_sleep(3)")
    deadlines.set_for_process(None)

    assert run(connections[ALIAS], "SELECT 7") == 7


def test_a_failure_to_connect_frees_its_place(new_thread: NewThread) -> None:
    with pytest.raises(OperationalError):
        run(new_thread(NAME="no_such_database"))

    assert pool._pools[ALIAS]._borrowed_count == 0


def test_busy_threads_wait_for_a_connection(
    new_thread: NewThread, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pool, "WAIT_SECONDS", 60)
    sql = "SELECT pg_backend_pid() FROM pg_sleep(0.01)"
    with ThreadPoolExecutor(40) as threads:
        pids = set(threads.map(lambda _: run(new_thread(), sql), range(200)))

    assert 1 < len(pids) <= pool.SIZE


def test_stuck_threads_do_not_stop_another_and_its_connection_is_closed_later(
    new_thread: NewThread,
) -> None:
    with ExitStack() as stack:
        stuck_threads = [new_thread() for _ in range(pool.SIZE)]
        for wrapper in stuck_threads:
            stack.enter_context(wrapper.cursor())
        pids = set(map(run, stuck_threads))

        [extra_pid] = {run(new_thread()), run(new_thread())}

    assert extra_pid not in pids
    wait_until(lambda: count_backends(pids | {extra_pid}) == pool.SIZE)


@pytest.mark.parametrize("worker_count", [1, 2, 8])
def test_stuck_workers_together_stop_at_the_limit(
    new_thread: NewThread, worker_count: int, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pool, "WAIT_SECONDS", 0)
    deadlines.set_for_process(0.01)
    connection_count = 1  # the watcher's

    for index in range(worker_count):
        pool.turn_on(ALIAS, worker_index=index, worker_count=worker_count)
        with pytest.raises(OperationalError, match="connections of this process are busy"):  # noqa: PT012
            for _ in range(100):
                pool._pools[ALIAS].borrow(None)
                connection_count += 1

    assert pool.MAX_CONNECTIONS - worker_count <= connection_count <= pool.MAX_CONNECTIONS


def test_a_thread_at_the_limit_gets_an_outage_and_works_again_later(new_thread: NewThread) -> None:
    small_pool = pool._pools[ALIAS] = pool.Pool(size=1, limit=1)
    stuck_thread, other_thread = new_thread(), new_thread()
    with stuck_thread.cursor():
        deadlines.set_for_process(0.01)
        with pytest.raises(OperationalError) as refused:
            run(other_thread)
        deadlines.set_for_process(None)

    assert is_outage(refused.value)
    assert run(other_thread) == run(stuck_thread)
    [connection] = small_pool._idle
    connection.close()


def test_the_server_ends_a_statement_that_has_missed_its_deadline(new_thread: NewThread) -> None:
    options = connections["default"].settings_dict["OPTIONS"]
    wrapper = new_thread(OPTIONS=options | {"options": "-c client_connection_check_interval=0"})
    deadlines.set_for_process(1.0)
    pid = run(wrapper)

    with pytest.raises(OperationalError):
        run(wrapper, "SELECT pg_sleep(120)")

    deadlines.set_for_process(None)
    wait_until(lambda: count_backends({pid}) == 0)
