"""An internal gRPC method of 0.6.0 stays. A later one outlasts its last caller by one release."""

from typing import Unpack

import pytest

from operations import remote
from operations.declaring import Json, Operation, Options, SignedIn
from tests.released.compare_grpc import find_breaks
from tests.released.describe_grpc import PERMANENT, RETIRED, TEMPORARY, describe_operation
from tests.released.descriptions import INTERFACES, read_released

pytestmark = pytest.mark.embedded

PLAIN, ESSENTIAL = "tweets.Writes.greet", "tweets.Writes.greet_with_secret"
TOO_EARLY = "is gone, but the last release may call it; retire it first"


def declare(**options: Unpack[Options]) -> Operation[..., Json]:
    """Returns an operation that no service registers."""

    def greet(caller: SignedIn, secret: str = "") -> Json:
        return {}

    greet.__module__ = "tweets.greeting"
    return Operation(greet, "POST", "" if options.get("internal") else "/greeting", options, None)


def release(*versions: Operation[..., Json]) -> dict[str, str]:
    """Releases the versions of an operation in turn. Returns the last release's description."""
    description: dict[str, str] = {}
    for version in versions:
        description = dict(describe_operation(version, description))
    return description


def compare(released: dict[str, str], today: Operation[..., Json] | None) -> list[str]:
    return list(find_breaks(released, dict(describe_operation(today, released)) if today else {}))


@pytest.mark.parametrize(
    "method",
    [
        "accounts.Reads.count_follow_requests",  # internal, and without a caller
        "archives.Writes.start_import_with_deleted_tweets",
    ],
)
def test_a_method_of_0_6_0_is_permanent_in_the_next_description_too(method: str) -> None:
    assert read_released("grpc")[method] == PERMANENT
    assert INTERFACES["grpc"].describe()[method] == PERMANENT


@pytest.mark.parametrize(
    ("method", "retired"),
    [
        (PLAIN, declare(internal=True, is_retired=True)),
        (ESSENTIAL, declare(formerly_essential=("secret",))),
    ],
)
def test_a_permanent_method_cannot_go_even_two_releases_after_it_is_retired(
    method: str, retired: Operation[..., Json]
) -> None:
    first = dict(describe_operation(retired, {method: PERMANENT}))
    second = dict(describe_operation(retired, first))

    assert f"{method}: is gone" in compare(second, None)


def test_a_new_operation_with_a_route_is_permanent_but_its_essential_method_is_not() -> None:
    assert release(declare(essential="secret")) == {PLAIN: PERMANENT, ESSENTIAL: TEMPORARY}


def test_a_later_internal_operation_goes_one_release_after_it_is_retired() -> None:
    called, retired = declare(internal=True), declare(internal=True, is_retired=True)

    assert compare(release(called), None) == [f"{PLAIN}: {TOO_EARLY}"]
    assert compare(release(called, called), None) == [f"{PLAIN}: {TOO_EARLY}"]
    assert compare(release(called), retired) == []
    assert compare(release(called, retired), None) == []


def test_a_later_essential_method_goes_one_release_after_it_is_retired() -> None:
    called, retired = declare(essential="secret"), declare(formerly_essential=("secret",))

    assert compare(release(called), declare()) == [f"{ESSENTIAL}: {TOO_EARLY}"]
    assert compare(release(called), retired) == []
    assert release(called, retired)[ESSENTIAL] == RETIRED
    assert compare(release(called, retired), declare()) == []


def test_a_retired_operation_that_gets_a_caller_again_must_stay_again() -> None:
    called, retired = declare(internal=True), declare(internal=True, is_retired=True)

    assert compare(release(called, retired), called) == []
    assert compare(release(called, retired, called), None) == [f"{PLAIN}: {TOO_EARLY}"]


def test_a_gateway_cannot_call_a_retired_operation() -> None:
    with pytest.raises(RuntimeError, match="is retired"):
        declare(internal=True, is_retired=True)()


def test_a_gateway_passes_a_formerly_essential_argument_by_the_plain_method(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    calls: list[tuple[str, Json]] = []
    monkeypatch.setattr(remote, "is_remote", lambda service: True)
    monkeypatch.setattr(remote, "call", lambda *call: calls.append(call[2:4]))

    declare(essential="secret")(secret="a")
    declare(formerly_essential=("secret",))(secret="b")

    assert calls == [("greet_with_secret", {"secret": "a"}), ("greet", {"secret": "b"})]
