"""Translates the arguments of Django's `manage.py test` to those of pytest."""

import re
from collections.abc import Sequence
from pathlib import Path

# Maps Django's options to pytest's. None drops an option that pytest does not need.
_OPTIONS = {
    "--failfast": "--exitfirst",
    "--settings": "--ds",
    "--tag": "-m",
    **dict.fromkeys(["--keepdb", "--noinput", "--no-input"]),
}
# The word after one of these is its value, even if it looks like a label.
_OPTIONS_WITH_VALUE = ("-k", "-m", "-p", "--cov", "--ds")
_VERBOSITY_PATTERN = re.compile(r"(?:-v|--verbosity[= ]?) ?([0-3])")


def translate(words: Sequence[str], root: Path) -> list[str]:
    """Returns the arguments for a pytest that runs in `root`. Unknown words stay as they are."""
    result: list[str] = []
    for word in words:
        previous_word = result[-1] if result else ""
        name, equals, value = word.partition("=")
        if previous_word in _OPTIONS_WITH_VALUE and not word.startswith("-"):
            result.append(word)
        elif level := _VERBOSITY_PATTERN.fullmatch(f"{previous_word} {word}"):
            result[-1] = f"--verbosity={int(level[1]) - 1}"  # Django's usual level is 1, pytest's 0
        elif level := _VERBOSITY_PATTERN.fullmatch(word):
            result.append(f"--verbosity={int(level[1]) - 1}")
        elif name in _OPTIONS:
            result += filter(None, [_OPTIONS[name], equals and value])
        else:
            result.append(word if word.startswith("-") else _locate(word, root))
    return result


def _locate(label: str, root: Path) -> str:
    """Converts a Django test label to a pytest node id. An app's name selects its unit tests."""
    if re.fullmatch(r"\w+(\.\w+)*|\w+/", label):
        parts = label.rstrip("/").split(".")
        for folder in (root / "tests/unit", root):
            for length in range(len(parts), 0, -1):
                path, inner = folder.joinpath(*parts[:length]), parts[length:]
                if path.is_dir() and not inner:
                    return str(path)
                if path.with_suffix(".py").is_file() and inner != ["py"]:
                    return "::".join([f"{path}.py", *inner])
    return str(Path.cwd() / label) if Path(label.partition("::")[0]).exists() else label
