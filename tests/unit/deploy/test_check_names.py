"""The check of names in `make check`."""

import pytest

from deploy.check_names import find_problems


@pytest.mark.parametrize(
    ("source", "name"),
    [
        ("def _show_user(): ...", "_show_user"),
        ("def send(answer): ...", "answer"),
        ("class ProfilePicture: ...", "ProfilePicture"),
        ("ids = [one.id for one in tweets]", "one"),
        ("_MOST_OPTIONS = 4", "_MOST_OPTIONS"),
        ("self.found = []", "found"),
    ],
)
def test_an_unclear_name_is_refused(source: str, name: str) -> None:
    [problem] = find_problems("feed/example.py", source)

    assert problem.startswith(f"feed/example.py:1: rename `{name}`; use ")


@pytest.mark.parametrize(
    "source", ["class TweetAnswer: ...", "class NotFound: ...", "interface = action.answer"]
)
def test_public_and_plain_names_pass(source: str) -> None:
    assert list(find_problems("feed/example.py", source)) == []
