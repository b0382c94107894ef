from collections.abc import Iterator

import pytest

from messaging.broker import broker, dead_queue
from messaging.worker import workers
from tests.conftest import is_real
from tests.support.servers.rabbitmq import delete_queues_of
from tests.unit.messaging.recording import Recorder


@pytest.fixture
def recorder(monkeypatch: pytest.MonkeyPatch, transactional_db: None) -> Iterator[Recorder]:
    recorder = Recorder()
    monkeypatch.setitem(workers(), "test", recorder.worker)
    broker().declare([recorder.worker])
    broker().purge(recorder.worker.queue)
    broker().purge(dead_queue(recorder.worker.queue))
    yield recorder
    if is_real():
        delete_queues_of(recorder.worker)
