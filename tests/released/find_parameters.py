"""Finds the parameters that a function of Mastodon's API reads, by following its source code.

The endpoints do not declare their parameters. Instead, they and their helpers call reader methods
of `Params`, such as `text` and `flag`.
"""

import ast
import inspect
import textwrap
from annotationlib import Format, get_annotations
from collections.abc import Callable, Iterable
from functools import cache, partial
from typing import Any, NamedTuple

from mastodon_api.params import Params
from tests.released.describe_http import Json

_INTEGER = {"type": "integer"}
# The schema of each reader's values. An empty schema accepts text, numbers and flags alike.
_READERS: dict[str, Json] = {
    **{name: {} for name in ("text", "clearable", "required", "option", "language")},
    **dict.fromkeys(("number", "id", "status_id"), _INTEGER),
    **{name: {"type": "array", "items": _INTEGER} for name in ("numbers", "ids", "status_ids")},
    "texts": {"type": "array"},
    "flag": {"type": "boolean"},
}
_NESTING_SUFFIXES = {"nested": "", "nested_list": "[]"}
_OTHER_METHODS = ("error", "has_list", "is_null")
_FILES = object()  # stands for `request.FILES`

# The values that an expression may have. An unknown value is left out.
Values = list[Any]


class _SymbolicParams(NamedTuple):
    """Represents a `Params` object in the analysis. The outermost object has an empty prefix."""

    prefix: str = ""

    def name(self, name: str) -> str:
        return f"{self.prefix}[{name}]" if self.prefix else name


def find_parameters(*functions: Callable[..., object]) -> Json:
    """Returns the schema of an object, with properties such as `limit` and `poll[options]`."""
    reads: dict[str, list[tuple[str, Json]]] = {}
    for function in functions:
        _analyze_call(function, [], {}, reads, callers=())
    properties = {name: _strictest(schema for _, schema in uses) for name, uses in reads.items()}
    required = [
        name for name, uses in reads.items() if all(reader == "required" for reader, _ in uses)
    ]
    description = {"properties": properties, "required": sorted(required)}
    return {keyword: value for keyword, value in description.items() if value}


def _strictest(schemas: Iterable[Json]) -> Json:
    """Returns the strictest schema, because a value must pass every reader that reads it."""
    return max(schemas, key=len)


def _returns_params(callee: object) -> bool:
    annotations = inspect.isfunction(callee) and get_annotations(callee, format=Format.FORWARDREF)
    return bool(annotations) and annotations.get("return") is Params


@cache
def _parse(function: Callable[..., object]) -> ast.FunctionDef:
    [definition] = ast.parse(textwrap.dedent(inspect.getsource(function))).body
    assert isinstance(definition, ast.FunctionDef)
    return definition


def _analyze_call(
    function: Any, arguments: list[Values], keywords: dict[str, Values], reads: Json, callers: tuple
) -> None:
    if isinstance(function, partial):
        arguments = [[value] for value in function.args] + arguments
        function = function.func
    if not inspect.isfunction(function) or function in callers:
        return
    # Some annotations, such as Django's `File[bytes]`, are valid only for the type checker.
    parameters = inspect.signature(function, annotation_format=Format.FORWARDREF).parameters
    names = list(parameters)
    variables = {name: [] for name in names} | dict(zip(names, arguments, strict=False)) | keywords
    for name, parameter in parameters.items():
        if parameter.annotation is Params and not variables.get(name):
            variables[name] = [_SymbolicParams()]
    walk = _Walk(function, variables, reads, (*callers, function))
    for statement in _parse(function).body:
        walk.visit(statement)


class _Walk(ast.NodeVisitor):
    """Visits every branch of one function. Visiting an expression returns its values."""

    def __init__(self, function: Any, variables: Json, reads: Json, callers: tuple) -> None:
        self._function, self._variables = function, variables
        self._reads, self._callers = reads, callers
        self._package = function.__module__.partition(".")[0]

    def generic_visit(self, node: ast.AST) -> Values:
        super().generic_visit(node)
        return []

    def visit_Constant(self, node: ast.Constant) -> Values:
        return [node.value]

    def visit_Name(self, node: ast.Name) -> Values:
        if node.id in self._variables:
            return self._variables[node.id]
        module = self._function.__globals__
        return [module[node.id]] if node.id in module else []

    def visit_Tuple(self, node: ast.Tuple) -> Values:
        items = [self.visit(item) for item in node.elts]
        return [tuple(values[0] for values in items)] if all(len(v) == 1 for v in items) else []

    def visit_Attribute(self, node: ast.Attribute) -> Values:
        owners = self.visit(node.value)
        if node.attr in ("params", "FILES"):
            return [_SymbolicParams() if node.attr == "params" else _FILES]
        modules = [owner for owner in owners if inspect.ismodule(owner)]
        return [getattr(module, node.attr) for module in modules if hasattr(module, node.attr)]

    def visit_Dict(self, node: ast.Dict) -> Values:
        """Evaluates a dict literal to its keys. Its values are unknown."""
        self.generic_visit(node)
        keys = [key.value for key in node.keys if isinstance(key, ast.Constant)]
        return [dict.fromkeys(keys)] if len(keys) == len(node.keys) else []

    def visit_Compare(self, node: ast.Compare) -> Values:
        """Finds `name in request.FILES`."""
        names = self.visit(node.left)
        if any(value is _FILES for other in node.comparators for value in self.visit(other)):
            for name in names:
                self._reads.setdefault(name, []).append(("file", {"format": "binary"}))
        return []

    def visit_Assign(self, node: ast.Assign) -> None:
        [target, *_] = node.targets
        if isinstance(target, ast.Tuple) and isinstance(node.value, ast.Tuple):
            for name, value in zip(target.elts, node.value.elts, strict=False):
                self._bind(name, self.visit(value))
        else:
            self._bind(target, self.visit(node.value))

    def visit_NamedExpr(self, node: ast.NamedExpr) -> Values:
        self._bind(node.target, values := self.visit(node.value))
        return values

    def visit_For(self, node: ast.For) -> None:
        self._iterate(node)
        for statement in (*node.body, *node.orelse):
            self.visit(statement)

    def _visit_comprehension(self, node: Any) -> Values:
        for loop in node.generators:
            self._iterate(loop)
            for condition in loop.ifs:
                self.visit(condition)
        for result in (node.key, node.value) if isinstance(node, ast.DictComp) else (node.elt,):
            self.visit(result)
        return []

    visit_ListComp = visit_SetComp = visit_DictComp = visit_GeneratorExp = _visit_comprehension

    def visit_Call(self, node: ast.Call) -> Values:
        arguments = [self.visit(argument) for argument in node.args]
        keywords = {keyword.arg or "": self.visit(keyword.value) for keyword in node.keywords}
        if isinstance(node.func, ast.Attribute):
            method = node.func.attr
            for owner in self.visit(node.func.value):
                if isinstance(owner, _SymbolicParams):
                    return self._read(self.visit(node.func.value), method, arguments)
                if isinstance(owner, dict) and method in ("keys", "values", "items"):
                    return [tuple(getattr(owner, method)())]

        for callee in self.visit(node.func):
            if callee is Params or _returns_params(callee):
                return [_SymbolicParams()]
            if getattr(callee, "__module__", "").partition(".")[0] == self._package:
                _analyze_call(callee, arguments, keywords, self._reads, self._callers)
        return []

    def _read(self, parts: list[_SymbolicParams], method: str, arguments: list[Values]) -> Values:
        if method in _OTHER_METHODS:
            return []
        function_name = f"{self._function.__module__}.{self._function.__name__}"
        assert method in _READERS | _NESTING_SUFFIXES, f"add Params.{method} to {__name__}"
        assert arguments[0], (
            f"{function_name} computes a parameter's name: use a constant, or a loop"
        )
        names = [part.name(name) for part in parts for name in arguments[0]]
        if method in _NESTING_SUFFIXES:
            return [_SymbolicParams(name + _NESTING_SUFFIXES[method]) for name in names]
        schema = _READERS[method]
        if method == "option" and arguments[1]:
            schema = {"enum": sorted(arguments[1][0])}
        for name in names:
            self._reads.setdefault(name, []).append((method, schema))
        return []

    def _iterate(self, loop: ast.For | ast.comprehension) -> None:
        items: Values = []
        for value in self.visit(loop.iter):
            if isinstance(value, _SymbolicParams):  # stands for each object of the list
                items.append(value)
            elif isinstance(value, tuple | list | dict | set | frozenset):
                items += value
        self._bind(loop.target, items)

    def _bind(self, target: ast.expr, values: Values) -> None:
        if isinstance(target, ast.Name):
            self._variables[target.id] = values
        elif isinstance(target, ast.Tuple):
            rows = [row for row in values if type(row) is tuple and len(row) == len(target.elts)]
            for index, name in enumerate(target.elts):
                self._bind(name, [row[index] for row in rows])
