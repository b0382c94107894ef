"""Describes the protos, one line for each file, service, method, message, field and enum value.

It reads the generated modules. `make check` compares these with the `.proto` files.
"""

import pkgutil
from collections.abc import Iterator
from importlib import import_module

from google.protobuf.descriptor_pb2 import (
    DescriptorProto,
    EnumDescriptorProto,
    FieldDescriptorProto,
    FileDescriptorProto,
)

from grpc_services import generated

Lines = Iterator[tuple[str, str]]


def describe() -> dict[str, str]:
    description: dict[str, str] = {}
    for module in pkgutil.iter_modules(generated.__path__, f"{generated.__name__}."):
        if module.name.endswith("_pb2"):
            serialized = import_module(module.name).DESCRIPTOR.serialized_pb
            description.update(describe_file(FileDescriptorProto.FromString(serialized)))
    return description


def describe_file(file: FileDescriptorProto) -> Lines:
    yield file.name.rpartition("/")[2], f"package {file.package}"
    for service in file.service:
        yield f"{file.package}.{service.name}", "service"
        for method in service.method:
            request = "stream " * method.client_streaming + method.input_type[1:]
            response = "stream " * method.server_streaming + method.output_type[1:]
            yield f"{file.package}.{service.name}.{method.name}", f"{request} -> {response}"
    for message in file.message_type:
        yield from _message(file.package, message)
    for enum in file.enum_type:
        yield from _enum(file.package, enum)


def _message(scope: str, message: DescriptorProto) -> Lines:
    name = f"{scope}.{message.name}"
    yield name, "message"
    for field in message.field:
        type = field.type_name[1:] or field.Type.Name(field.type).removeprefix("TYPE_").lower()
        yield f"{name}.{field.name}", f"{_label(message, field)}{type} = {field.number}"
    for nested in message.nested_type:  # includes the entries of maps
        yield from _message(name, nested)
    for enum in message.enum_type:
        yield from _enum(name, enum)


def _label(message: DescriptorProto, field: FieldDescriptorProto) -> str:
    if field.label == field.LABEL_REPEATED:
        return "repeated "
    if field.proto3_optional:
        return "optional "
    if field.HasField("oneof_index"):
        return f"oneof {message.oneof_decl[field.oneof_index].name} "
    return ""


def _enum(scope: str, enum: EnumDescriptorProto) -> Lines:
    yield f"{scope}.{enum.name}", "enum"
    for value in enum.value:
        yield f"{scope}.{enum.name}.{value.name}", f"value {value.number}"
