"""A pytest plugin that decides which worker of pytest-xdist runs which tests, and when."""

from typing import Any

import pytest
from xdist.scheduler import LoadScopeScheduling

# All paths in this module are relative to tests/.

# The tests in each of these folders share processes or a port, so one worker runs them all. Other
# tests are distributed file by file.
_GUIDE_SCOPE = "the guide's tests"
_SCOPE_BY_FOLDER = {
    **{folder: f"{folder}/" for folder in ("stack", "chaos", "clients")},
    **dict.fromkeys(("integration", "e2e"), _GUIDE_SCOPE),
}
# Each `*_races.py` file uses about 60 of PostgreSQL's 200 connections, so one worker runs them all.
# The scope has the name of one of them, so that it can have a place in `SLOWEST`.
_RACES_SCOPE = "unit/accounts/test_races.py"
# Each of these files would keep one worker busy long after the others have ended. So their tests
# are distributed one by one.
DIVIDED_FILES = (
    "unit/feed/test_properties.py",
    "unit/access/test_message_model.py",
    "unit/access/test_remote_message_model.py",
    "unit/mastodon_api/test_bad_input.py",
    "unit/grpc/test_fuzz.py",
)
# These files and folders start first and in this order, so that all workers end at about the same
# time. The other files are ordered by their number of tests, so a file of few but slow tests
# belongs here.
SLOWEST = (
    "chaos/",
    "stack/",
    "unit/monitoring/test_metrics.py",  # reads its worker's metrics, which grow with every test
    # These mostly wait, so they run while the stack's start-up uses the CPU.
    "clients/",
    "unit/deploy/test_supervision.py",
    "unit/grpc/test_keepalive.py",
    "unit/messaging/test_set_aside.py",
    # These generate their examples.
    "unit/feed/test_properties.py",
    "unit/access/test_remote_message_model.py",
    "unit/access/test_message_model.py",
    "unit/resilience/test_any_order.py",
    "unit/notifications/test_any_order.py",
    "unit/federation/protocol/test_readers.py",
    "unit/federation/protocol/test_signatures.py",
    "unit/federation/inbox/test_any_order.py",
    "unit/access/test_typed_names.py",
    "unit/access/test_typed_handles.py",
    "unit/live/test_any_interruption.py",
    "unit/grpc/test_fuzz.py",
    "unit/mastodon_api/test_bad_input.py",
    # These start processes, or go through large tables.
    "unit/benchmarks/test_growth.py",
    "browser/test_pages.py",
    "browser/test_engine_flows.py",
    "boundaries/test_runs.py",
    "boundaries/test_contract.py",
    "boundaries/test_installed.py",
    "formats/",
    _RACES_SCOPE,
    "unit/access/test_visibility_table.py",
    "unit/access/test_permissions.py",
    "unit/mastodon_api/test_visibility.py",
    "unit/mastodon_api/test_permissions.py",
    "unit/media/test_real_files.py",
    "unit/archives/test_reading_archives.py",
    "unit/search/test_own_text.py",
    "unit/moderation/test_private_messages.py",
    "unit/deploy/test_results.py",
    "unit/common/redis/test_commands.py",
    "backups/test_restore.py",
    "browser/",
    "boundaries/",
)


class Scheduling(LoadScopeScheduling):
    def _split_scope(self, nodeid: str) -> str:
        test = nodeid.removeprefix("tests/")
        file = test.partition("::")[0]
        if file.endswith("_races.py"):
            return _RACES_SCOPE
        if file in DIVIDED_FILES:
            return test
        return _SCOPE_BY_FOLDER.get(file.partition("/")[0], file)

    def _assign_work_unit(self, node: Any) -> None:
        def rank(scope: str) -> int:
            if scope == _GUIDE_SCOPE:  # the first worker has the default database, queues and index
                return -1 if node.gateway.id == "gw0" else len(SLOWEST) + 1
            slow = (position for position, name in enumerate(SLOWEST) if scope.startswith(name))
            return next(slow, len(SLOWEST))

        self.workqueue.move_to_end(min(self.workqueue, key=rank), last=False)
        super()._assign_work_unit(node)


def pytest_xdist_make_scheduler(config: pytest.Config, log: Any) -> Scheduling:
    return Scheduling(config, log)
