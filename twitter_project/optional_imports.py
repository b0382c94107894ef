"""Keeps libraries from loading optional packages that we install for other purposes.

The module works without Django's settings. Call its functions before any thread starts, because
other threads could not import the hidden packages either.
"""

import sys
from importlib import import_module


def import_redis() -> None:
    """Imports Redis's client without its own metrics, which we never turn on."""
    _import_without("redis", "opentelemetry")


def import_rest_framework() -> None:
    """Imports DRF without the packages of its test client, browsable API and YAML schema."""
    _import_without("rest_framework.compat", "pygments", "requests", "yaml")


def _import_without(module: str, *packages: str) -> None:
    hidden_packages = [package for package in packages if package not in sys.modules]
    sys.modules.update(dict.fromkeys(hidden_packages))  # type: ignore[arg-type]  # None fails an import
    try:
        import_module(module)
    finally:
        for package in hidden_packages:
            del sys.modules[package]
