"""The threads that answer requests behind uvicorn."""

import asyncio
from threading import Barrier, Event, get_ident

import pytest

from twitter_project.server.thread_pool import ThreadPool


def test_calls_use_all_threads_at_once_and_then_one_in_turn() -> None:
    pool, barrier = ThreadPool(3, "test"), Barrier(3, timeout=20)

    def meet() -> int:
        barrier.wait()
        return get_ident()

    async def call() -> None:
        assert len(set(await asyncio.gather(*(pool.run(meet) for _ in range(9))))) == 3
        assert len({await pool.run(get_ident) for _ in range(9)}) == 1

    asyncio.run(call())


def test_waiting_calls_run_in_order_unless_they_are_cancelled() -> None:
    pool, is_free, called = ThreadPool(1, "test"), Event(), []

    async def call() -> None:
        pool.run(is_free.wait)
        pool.run(called.append, "first")
        pool.run(called.append, "cancelled").cancel()
        last = pool.run(called.append, "last")
        is_free.set()
        await last

    asyncio.run(call())
    assert called == ["first", "last"]


def test_an_error_reaches_the_caller_and_the_thread_goes_on() -> None:
    pool = ThreadPool(1, "test")

    async def call() -> None:
        with pytest.raises(ValueError, match="seven"):
            await pool.run(int, "seven")
        assert await pool.run(int, "7") == 7

    asyncio.run(call())
