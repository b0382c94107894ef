"""Describes the protos, and the gRPC methods through which gateways call operations.

Each file, service, method, message, field and enum value gets one line. The protos are read from
the generated modules. `make check` compares these with the `.proto` files.
"""

import pkgutil
from collections.abc import Iterator, Mapping
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from django.conf import settings
from google.protobuf.descriptor_pb2 import (
    DescriptorProto,
    EnumDescriptorProto,
    FieldDescriptorProto,
    FileDescriptorProto,
)

from grpc_services import generated
from operations.declaring import Operation, operations_of

Lines = Iterator[tuple[str, str]]

# The three groups of the operations' methods: see docs/releasing.md#what-a-release-freezes.
PERMANENT = "operation"
TEMPORARY = "temporary operation"  # the described code may call it, so the next release serves it
RETIRED = "retired operation"  # the described code does not call it, so the next may remove it


def describe(released: Mapping[str, str]) -> dict[str, str]:
    """Takes the last release's description, whose permanent methods stay permanent."""
    description: dict[str, str] = {}
    for module in pkgutil.iter_modules(generated.__path__, f"{generated.__name__}."):
        if module.name.endswith("_pb2"):
            serialized = import_module(module.name).DESCRIPTOR.serialized_pb
            description.update(describe_file(FileDescriptorProto.FromString(serialized)))
    for service in settings.SERVICES:
        if find_spec(f"{service}.operations"):
            for operation in operations_of(service):
                description.update(describe_operation(operation, released))
    return description


def describe_operation(operation: Operation[Any, Any], released: Mapping[str, str]) -> Lines:
    options = operation.options
    former_names = [f"{operation.name}_with_{arg}" for arg in options.get("formerly_essential", ())]
    for name in operation.remote_names:
        method = f"{operation.service}.{operation.kind}.{name}"
        has_route = name == operation.name and not options.get("internal")
        if has_route or released.get(method) == PERMANENT:
            yield method, PERMANENT
        elif options.get("is_retired") or name in former_names:
            yield method, RETIRED
        else:
            yield method, TEMPORARY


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
