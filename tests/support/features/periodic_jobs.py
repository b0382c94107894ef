"""Lets a test choose the periodic jobs that the relay runs."""

from importlib import import_module
from importlib.util import find_spec

import pytest
from django.conf import settings

from common.jobs import Jobs


def run_only(monkeypatch: pytest.MonkeyPatch, *paths: str) -> None:
    """Makes these functions the relay jobs of accounts, and leaves no other job."""
    for service in settings.ALL_SERVICES:
        if find_spec(f"{service}.jobs"):
            monkeypatch.setattr(import_module(f"{service}.jobs"), "list_jobs", Jobs)
    monkeypatch.setattr("accounts.jobs.list_jobs", lambda: Jobs(relay=list(paths)))
