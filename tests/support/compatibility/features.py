"""Asks MDN's data which features the oldest supported browsers lack."""

import json
import subprocess
import tomllib
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from pathlib import Path
from typing import Any

from deploy.services import programs

# The keys are MDN's names of the browsers. The manual and the help name the same versions.
OLDEST_BROWSERS = {"safari_ios": "15.8", "firefox": "128", "samsunginternet_android": "22"}


@dataclass(frozen=True, order=True)
class Use:
    """One place that uses a feature which some of the oldest browsers lack."""

    file: str
    feature: str
    line: int
    browsers: str

    def __str__(self) -> str:
        return f"{self.file}:{self.line}: {self.feature} is missing in {self.browsers}"


@dataclass(frozen=True)
class Allowance:
    """Lets some files use a newer feature. In both names, `*` stands for any text."""

    feature: str
    files: str
    fallback: str

    def covers(self, use: Use) -> bool:
        return fnmatchcase(use.feature, self.feature) and fnmatchcase(use.file, self.files)


@dataclass(frozen=True)
class Missing:
    """The names of all that one browser lacks."""

    apis: list[str]  # such as `AbortSignal.timeout_static`, `Array.toSorted` or `PushManager`
    properties: list[str]
    values: dict[str, list[str]]  # the missing keywords of the properties that the browser has
    functions: list[str]
    units: list[str]
    selectors: list[str]
    at_rules: list[str]
    media_features: list[str]


def find_newer_uses(sources: Mapping[str, str]) -> list[Use]:
    """Takes the texts of scripts and style sheets, by names that end in `.js` or `.css`."""
    uses = _run("find_newer.mjs", {"browsers": OLDEST_BROWSERS, "sources": dict(sources)})
    return sorted({Use(**use) for use in uses})


def list_missing(browser: str) -> Missing:
    return Missing(**_run("list_missing.mjs", [browser, OLDEST_BROWSERS[browser]]))


def read_allowances(file: Path) -> list[Allowance]:
    return [
        Allowance(feature, files, entry["fallback"])
        for entry in tomllib.loads(file.read_text())["allowed"]
        for feature in entry["features"]
        for files in entry.get("files", ["*"])
    ]


def list_unlisted(uses: Iterable[Use], allowances: list[Allowance]) -> list[Use]:
    return [use for use in uses if not any(allowance.covers(use) for allowance in allowances)]


def list_stale(allowances: Iterable[Allowance], uses: list[Use]) -> list[Allowance]:
    return [allowance for allowance in allowances if not any(map(allowance.covers, uses))]


def _run(script: str, request: object) -> Any:
    result = subprocess.run(
        [programs.get("node"), Path(__file__).with_name(script)],
        input=json.dumps(request),
        env={"PACKAGES_DIR": str(programs.get("browser-compat"))},
        stdout=subprocess.PIPE,
        text=True,
        check=True,
    )
    return json.loads(result.stdout)
