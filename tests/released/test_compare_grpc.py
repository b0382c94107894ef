"""Which changes of a proto count as breaks."""

from pathlib import Path

import pytest
from google.protobuf.descriptor_pb2 import FileDescriptorSet
from grpc_tools import protoc

from tests.released.compare_grpc import find_breaks
from tests.released.describe_grpc import describe_file

pytestmark = pytest.mark.embedded

PROTO = """
syntax = "proto3";
package p;
service S { rpc Get(M) returns (M); }
message M { string id = 1; optional int32 limit = 2; map<string, bool> marks = 3; }
message Unused {}
enum E { A = 0; B = 1; }
"""


def describe(text: str, folder: Path) -> dict[str, str]:
    (folder / "p.proto").write_text(text)
    compiled = folder / "p.bin"
    assert protoc.main(["protoc", f"-I{folder}", f"-o{compiled}", "p.proto"]) == 0
    return dict(describe_file(FileDescriptorSet.FromString(compiled.read_bytes()).file[0]))


def compare(old: str, new: str, folder: Path) -> list[str]:
    assert old in PROTO
    return list(find_breaks(describe(PROTO, folder), describe(PROTO.replace(old, new), folder)))


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("package p", "package q", "p.proto: was `package p`, is `package q`"),
        ("service S", "service T", "p.S: is gone"),
        ("rpc Get", "rpc Read", "p.S.Get: is gone"),
        ("Get(M)", "Get(Unused)", "p.S.Get: was `p.M -> p.M`, is `p.Unused -> p.M`"),
        ("Get(M)", "Get(stream M)", "p.S.Get: was `p.M -> p.M`, is `stream p.M -> p.M`"),
        ("returns (M)", "returns (stream M)", "p.S.Get: was `p.M -> p.M`, is `p.M -> stream p.M`"),
        ("message Unused {}", "", "p.Unused: is gone"),
        ("string id", "string key", "p.M.id: is gone"),
        ("id = 1", "id = 9", "p.M.id: was `string = 1`, is `string = 9`"),
        ("string id", "int64 id", "p.M.id: was `string = 1`, is `int64 = 1`"),
        ("string id", "repeated string id", "p.M.id: was `string = 1`, is `repeated string = 1`"),
        ("optional ", "", "p.M.limit: was `optional int32 = 2`, is `int32 = 2`"),
        (
            "string id = 1;",
            "oneof key { string id = 1; }",
            "p.M.id: was `string = 1`, is `oneof key string = 1`",
        ),
        ("bool>", "int32>", "p.M.MarksEntry.value: was `bool = 2`, is `int32 = 2`"),
        ("B = 1;", "", "p.E.B: is gone"),
        ("B = 1", "B = 2", "p.E.B: was `value 1`, is `value 2`"),
    ],
)
def test_a_break_is_named(old: str, new: str, message: str, tmp_path: Path) -> None:
    assert compare(old, new, tmp_path)[:1] == [message]


@pytest.mark.parametrize(
    ("place", "addition"),
    [
        ("package p;", "service T {} message N {}"),
        ("service S {", "rpc Put(M) returns (M);"),
        ("message M {", "optional string name = 4;"),
        ("B = 1;", "C = 2;"),
    ],
)
def test_an_addition_is_no_break(place: str, addition: str, tmp_path: Path) -> None:
    assert compare(place, f"{place} {addition}", tmp_path) == []
