import pytest


@pytest.fixture
def root(fediverse, dora):
    note = dora.note("root")
    fediverse.look_up(note["id"])
    dora.peer.received.clear()
    return note
