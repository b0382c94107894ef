"""Describes the environment variables of the settings, of Compose and of the tools in `deploy/`.

`compare_inputs.py` explains the entries.
"""

import os
import re
import runpy
import sys
import tempfile
from collections.abc import Callable, Mapping
from functools import partial
from typing import Any
from unittest import mock

from django.conf import settings
from django.core.exceptions import ImproperlyConfigured
from environs import EnvError, ValidationError

import twitter_project
from tests.released.samples import find_accepted

_PACKAGE = "twitter_project.settings"
_REFUSALS = (ImproperlyConfigured, EnvError)

# The settings module and the variables that decide which other variables are read or required.
_DEPLOYMENTS = {
    "development": ("dev", {}),
    "development with S3": ("dev", {"S3_BUCKET": "media"}),
    "production": ("prod", {}),
    "production in one process": ("prod", {"SINGLE_PROCESS": "on"}),
    "production for the feed alone": ("prod", {"SERVICES": "feed"}),
}
# The documented forms of the values that the settings check with code of their own.
_FORMS = {
    "DATABASE_URL": ["postgres://a/db", "postgresql://a:1,b:2/db?sslmode=require", "sqlite:///db"],
    "REDIS_URL": ["redis://a", "rediss://a:1/2", "redis+cluster://a:1,b:2", "rediss+cluster://a:1"],
    "RABBITMQ_URL": ["amqp://a:1/%2F", "amqps://a"],
    "ELASTICSEARCH_URL": ["http://a:1", "https://a:1"],
    "EMAIL_URL": ["smtp://a", "smtp+tls://a:1", "smtps://a"],
    "USERS_GRPC": ["a:1", "ipv4:127.0.0.1:1,127.0.0.1:2", "dns:///a:1", "unix:a"],
    "GRPC_TOKEN_KEYS": [f"{'a' * 32},{'b' * 32}"],
    "SERVICES": ["accounts,tweets,feed,search,notifications,media,live,web,moderation,archives"],
    "READ_RATE": ["", "1/s", "1/sec", "1/min", "1/hour", "1/day"],
    "DATABASE_DEADLINE_SECONDS": ["0.5", "3600"],
    "DATABASE_PATIENCE_SECONDS": ["0.5", "3600"],
    "GRPC_DEADLINE_SECONDS": ["0.5", "3600"],
}


def describe() -> dict[str, Any]:
    root = settings.BASE_DIR
    compose = "\n".join(file.read_text() for file in sorted(root.glob("docker-compose*.yml")))
    tools = "\n".join(file.read_text() for file in root.glob("deploy/**/*.py"))
    with tempfile.TemporaryDirectory() as folder:
        return {
            "settings": _describe_settings(partial(_load, folder)),
            "compose": describe_compose(compose),
            "deploy": {name: {} for name in re.findall(r'environ\.get\("([A-Z_]+)"', tools)},
        }


def describe_compose(text: str) -> dict[str, Any]:
    """Describes the variables in Compose files. A variable without a default is required."""
    uses = re.findall(r"(?<!\$)\$\{(\w+)(:?-)?", text)
    required = {name for name, default in uses if not default}
    return {name: {"required": True} if name in required else {} for name, _ in uses}


Load = Callable[[str, Mapping[str, str]], dict[str, Any]]


def _describe_settings(load: Load) -> dict[str, Any]:
    description: dict[str, Any] = {}
    for deployment, (module, variables) in _DEPLOYMENTS.items():
        required, fields = _find_required(load, module, variables)
        for name, field in fields.items():
            if name not in description:
                description[name] = describe_field(field)
        for name in required:
            description[name].setdefault("required in", []).append(deployment)

    needed, _ = _find_required(load, "dev", {})
    for name in _FORMS.keys() & description.keys():
        forms = [form for form in _FORMS[name] if _loads(load, needed | {name: form})]
        description[name]["accepts"] = forms
    return description


def _find_required(
    load: Load, module: str, variables: Mapping[str, str]
) -> tuple[dict[str, str], dict[str, Any]]:
    """Sets each variable that an error mentions, until the settings load.

    Returns these variables, and the marshmallow fields of all variables that were read.
    """
    required: dict[str, str] = {}
    while True:
        try:
            return required, load(module, {**variables, **required})
        except _REFUSALS as error:
            match = re.search(r"\b[A-Z][A-Z0-9_]{2,}\b", str(error))
            if match is None or match[0] in required:
                raise
            required[match[0]] = _FORMS.get(match[0], ["1"])[0]


def _loads(load: Load, environment: Mapping[str, str]) -> bool:
    try:
        load("dev", environment)
    except _REFUSALS:
        return False
    return True


def describe_field(field: Any) -> dict[str, Any]:
    """Describes the values that a variable accepts, given its marshmallow field from environs."""

    def accepts(text: str) -> bool:
        try:
            field.deserialize(text)
        except ValidationError:
            return False
        return True

    if hasattr(field, "inner"):  # a list, which environs splits at its commas first
        field = field.inner
    choices = [choice for check in field.validators for choice in getattr(check, "choices", ())]
    return find_accepted(accepts, choices)


def _load(data_folder: str, module: str, environment: Mapping[str, str]) -> dict[str, Any]:
    """Loads the settings with only these variables. Returns the field of each variable read."""
    loaded = _unload()
    try:
        with (
            mock.patch.dict(os.environ, environment, clear=True, DATA_DIR=data_folder),  # noqa: TID251
            mock.patch.dict(vars(twitter_project)),  # an import replaces its attribute `settings`
        ):
            return runpy.run_module(f"{_PACKAGE}.{module}")["env"]._fields
    finally:
        _unload()
        sys.modules.update(loaded)


def _unload() -> dict[str, Any]:
    return {name: sys.modules.pop(name) for name in list(sys.modules) if name.startswith(_PACKAGE)}
