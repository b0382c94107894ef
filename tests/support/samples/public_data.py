"""Public test data. Tests that read it are skipped where it is missing."""

from typing import Any

import pytest
import yaml

from deploy.local.public_data import find_public_data


def read_public_data(name: str) -> str:
    path = find_public_data(name)
    if path is None:  # the reason omits the name, so that pytest groups all these skips
        pytest.skip("public test data is not here: PUBLIC_DATA_DIR names its folder")
    return path.read_text()


def read_conformance(section: str) -> list[dict[str, Any]]:
    """Returns a section of twitter-text's extraction tests: texts and expected entities."""
    text = read_public_data("twitter-text/extract.yml")
    tests: list[dict[str, Any]] = yaml.safe_load(text)["tests"][section]
    return tests
