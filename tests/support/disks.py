"""Makes the operating system report a disk as full or read-only."""

import os

import pytest

# These are positions in the result of `os.statvfs`.
_FREE_BLOCKS, _FILES, _FREE_FILES, _FLAGS = 4, 5, 7, 8


def fill_disk(monkeypatch: pytest.MonkeyPatch) -> None:
    _report(monkeypatch, _FREE_BLOCKS, 0)


def use_up_inodes(monkeypatch: pytest.MonkeyPatch) -> None:
    _report(monkeypatch, _FREE_FILES, 0)


def mount_read_only(monkeypatch: pytest.MonkeyPatch) -> None:
    _report(monkeypatch, _FLAGS, os.ST_RDONLY)


def _report(monkeypatch: pytest.MonkeyPatch, position: int, value: int) -> None:
    statvfs = os.statvfs

    def read_state(path: str) -> os.statvfs_result:
        state = list(statvfs(path))
        state[_FILES] = state[_FREE_FILES] = 1000  # some file systems do not count inodes
        state[position] = value
        return os.statvfs_result(state)

    monkeypatch.setattr(os, "statvfs", read_state)
