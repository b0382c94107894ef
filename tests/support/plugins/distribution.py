"""A pytest plugin that decides which worker of pytest-xdist runs which tests, and when."""

from typing import Any

import pytest
from xdist.scheduler import LoadScopeScheduling

_GUIDE_SCOPE = "the guide's tests"
# The tests in each of these folders share processes or a port, so one worker runs them all. Other
# tests are distributed file by file.
_SCOPE_BY_FOLDER = {
    **{folder: f"tests/{folder}/" for folder in ("stack", "chaos", "clients")},
    **dict.fromkeys(("integration", "e2e"), _GUIDE_SCOPE),
}
# Each `*_races.py` file uses about 60 of PostgreSQL's 200 connections, so one worker runs them all.
_RACES_SCOPE = "races.py"
# Slow tests start first, so that all workers end at about the same time. The other files are
# ordered by their number of tests, so a file of few but slow tests belongs here.
_SLOWEST = (
    "tests/chaos/", "tests/stack/",
    "/test_metrics.py",  # reads the metrics of its worker, which grow with every test
    # These mostly wait, so they run while the stack's start-up uses the CPU.
    "tests/clients/", "/test_supervision.py", "/test_keepalive.py", "/test_set_aside.py",
    "/test_properties.py", "/test_any_order.py", "/test_fuzz.py", "/test_message_model.py",
    "/test_growth.py", "browser/test_pages.py", "/test_contract.py", "/test_installed.py",
    "tests/formats/", _RACES_SCOPE, "/test_visibility", "/test_permissions.py", "/test_own_text.py",
    "/test_private_messages.py", "/test_results.py", "/test_commands.py", "/test_restore.py",
    "tests/browser/", "tests/boundaries/",
)  # fmt: skip


class Scheduling(LoadScopeScheduling):
    def _split_scope(self, nodeid: str) -> str:
        file = nodeid.partition("::")[0]
        if file.endswith(f"_{_RACES_SCOPE}"):
            return _RACES_SCOPE
        return _SCOPE_BY_FOLDER.get(file.removeprefix("tests/").partition("/")[0], file)

    def _assign_work_unit(self, node: Any) -> None:
        def rank(scope: str) -> int:
            if scope == _GUIDE_SCOPE:  # the first worker has the default database, queues and index
                return -1 if node.gateway.id == "gw0" else len(_SLOWEST) + 1
            slow = (position for position, name in enumerate(_SLOWEST) if name in scope)
            return next(slow, len(_SLOWEST))

        self.workqueue.move_to_end(min(self.workqueue, key=rank), last=False)
        super()._assign_work_unit(node)


def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> Scheduling:
    return Scheduling(config, log)
