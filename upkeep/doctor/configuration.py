"""Checks the secrets, the workers and the settings, and looks for an unfinished restore."""

import os
from collections.abc import Iterator

import jwt
from django.conf import settings
from django.core import checks

from common.errors import one_line
from upkeep import data_lock, machine
from upkeep.doctor.findings import Finding
from upkeep.program import PROGRAM

MIN_SECRET_KEY_LENGTH = 50


def check_secrets() -> Iterator[Finding]:
    is_long = len(settings.SECRET_KEY) >= MIN_SECRET_KEY_LENGTH
    remedy = f"set SECRET_KEY to {MIN_SECRET_KEY_LENGTH} random characters or more"
    text = "SECRET_KEY is " + ("long enough" if is_long else "short")
    yield Finding("secrets", text, "" if is_long else remedy)

    signing_key, verifying_key = (
        settings.SIMPLE_JWT["SIGNING_KEY"],
        settings.SIMPLE_JWT["VERIFYING_KEY"],
    )
    algorithm = settings.SIMPLE_JWT["ALGORITHM"]
    try:
        if signing_key:
            token = jwt.encode({"sub": "doctor"}, signing_key, algorithm=algorithm)
            jwt.decode(token, verifying_key, algorithms=[algorithm])
        else:
            jwt.get_algorithm_by_name(algorithm).prepare_key(verifying_key)
    except jwt.PyJWTError, ValueError, TypeError:
        text = "JWT_SIGNING_KEY and JWT_VERIFYING_KEY are not a pair of Ed25519 keys"
        yield Finding("secrets", text, "generate them: see docs/operations/running.md")
    else:
        yield Finding("secrets", "the token keys are a pair")


def check_restore() -> Iterator[Finding]:
    if os.path.exists(data_lock.find_marker()):
        yield Finding("restore", "is running or was interrupted", f"run {PROGRAM} restore again")


def check_workers() -> Iterator[Finding]:
    """Applies only to a site on one server, where this machine is the one that serves it."""
    if not (settings.IS_PRODUCTION and settings.BACKGROUND_THREADS) or settings.EMBEDDED_DATABASE:
        return
    this_machine = machine.measure()
    text = f"WEB_WORKERS is {settings.WEB_WORKERS}; {this_machine} can carry {this_machine.workers}"
    yield Finding("workers", text)


def check_settings() -> Iterator[Finding]:
    # Django would open the databases, which have checks of their own.
    messages = checks.run_checks(include_deployment_checks=settings.IS_PRODUCTION, databases=[])
    problems = [
        message
        for message in messages
        if message.level >= checks.WARNING and not message.is_silenced()
    ]
    for message in problems:
        text = f"{message.id}: {one_line(message.msg)}"
        yield Finding("settings", text, str(message.hint or "see Django's system checks"))
    if not problems:
        yield Finding("settings", "Django's checks pass")
