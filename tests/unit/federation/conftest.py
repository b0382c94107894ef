import logging

import pytest

from tests.support.federating import share


@pytest.fixture
def alice(alice, fediverse):
    """An author who shares with other servers. bob and carol have not been asked."""
    return share(alice)


@pytest.fixture
def as_alice(alice, sign_in):
    return sign_in(alice)


@pytest.fixture
def post(as_alice):
    def post(content="hello", client=as_alice, **fields):
        response = client.post("/tweet", {"content": content, **fields})
        assert response.status_code == 200, response.content
        return response.json()["tweet"]["id"]

    return post


@pytest.fixture(autouse=True)
def _no_unexpected_errors(caplog):
    """Fails if a worker has logged an exception. The workers themselves go on after one."""
    yield
    records = caplog.get_records("call")
    assert [
        record.exc_text for record in records if record.exc_info and record.levelno >= logging.ERROR
    ] == []
