"""Explains a failed test by a result whose type is not the starter's. It decides no verdict."""

import ast
import contextlib
import enum
import inspect
from collections import abc, deque
from functools import cache
from itertools import islice
from typing import Any, TypeGuard

from .names import code_span, suite_name

recent: deque[tuple[Any, object]] = deque(maxlen=100)
"""The running test's latest calls, with their results."""

_SCALARS: dict[str, Any] = {"bool": bool, "int": int | float, "float": int | float, "str": str}
_MAX_ITEMS = 20
_MAX_TEXT = 100


def check_result(function: object, result: object) -> None:
    """Runs after every call, so it must be fast. A coroutine's result arrives when it has been awaited.

    `function` is the bound method, function or class. For an attribute, it is the value itself.
    """
    recent.append((function, result))


def find_wrong_result(sources: list[str]) -> dict[str, object] | None:
    """The latest result that does not fit its annotation in `sources`."""
    declared = _declarations(tuple(sources))
    for function, result in reversed(list(recent)):
        name = _name_of(function)
        definition = declared.get(name)
        if not isinstance(definition, ast.FunctionDef | ast.AsyncFunctionDef):
            continue
        if isinstance(definition, ast.FunctionDef) and inspect.iscoroutinefunction(function):
            return {"message": f"`{name}` must be defined with `def`, not `async def`."}
        wanted = ast.unparse(definition.returns) if definition.returns else "None"
        if wanted != "None" and not _fits(result, definition.returns, declared):
            is_scalar = wanted.removesuffix(" | None") in _SCALARS
            return {
                "message": f"`{name}` should return `{wanted}`, but it returned {_describe(result)}.",
                "note": f"The result of `{name}` should have the type `{wanted}`." if is_scalar else None,
            }
    return None


def _name_of(function: object) -> str:
    if inspect.ismethod(function):
        return f"{type(function.__self__).__name__}.{function.__name__}"
    return function.__qualname__ if inspect.isfunction(function) else ""


def _describe(value: object) -> str:
    if value is None:
        return "`None`"
    text = repr(value)
    shown = text if len(text) <= _MAX_TEXT else f"{text[:_MAX_TEXT]}…"
    return f"the `{type(value).__name__}` {code_span(shown)}"


@cache
def _declarations(sources: tuple[str, ...]) -> dict[str, ast.AST]:
    """The functions, classes, methods and type aliases, by name. A later source wins."""
    statements: list[ast.stmt] = []
    for source in sources:
        with contextlib.suppress(SyntaxError, ValueError):
            statements += ast.parse(source.removeprefix("\ufeff")).body
    declared: dict[str, ast.AST] = {}
    for statement in statements:
        match statement:
            case ast.FunctionDef(name) | ast.AsyncFunctionDef(name):
                declared[name] = statement
            case ast.Assign([ast.Name(name)], value):
                declared[name] = value
            case ast.ClassDef(name):
                declared[name] = statement
                for member in statement.body:
                    if isinstance(member, ast.FunctionDef | ast.AsyncFunctionDef):
                        declared[f"{name}.{member.name}"] = member
    return declared


def _fits(value: Any, annotation: ast.AST | None, declared: dict[str, ast.AST]) -> bool:
    """Whether a suite would see the value as that type. An unknown annotation accepts anything."""
    if isinstance(value, enum.Enum):
        value = value.value
    match annotation:
        case ast.Constant(None):
            return value is None
        case ast.BinOp(left, ast.BitOr(), right):
            return _fits(value, left, declared) or _fits(value, right, declared)
        case ast.Subscript(ast.Name("list" | "Sequence"), item) if isinstance(value, list | tuple | deque):
            return all(_fits(each, item, declared) for each in islice(value, _MAX_ITEMS))
        case ast.Subscript(origin):
            return _fits(value, origin, declared)
        case ast.Name("list" | "tuple" | "Sequence"):
            is_other = isinstance(value, str | abc.Mapping | set | frozenset)
            return isinstance(value, abc.Iterable) and not is_other
        case ast.Name("dict" | "Mapping"):
            return isinstance(value, abc.Mapping)
        case ast.Name("set" | "frozenset"):
            return isinstance(value, set | frozenset)
        case ast.Name("Callable"):
            return callable(value)
        case ast.Name(name) if name in _SCALARS:
            return isinstance(value, _SCALARS[name])
        case ast.Name(name):
            return _fits(value, declared.get(name), declared)
        case ast.ClassDef(bases=bases, body=body):
            fields = [ast.unparse(each.target) for each in body if _is_required_field(each)]
            has_fields = all(_has_field(value, field) for field in fields)
            return value is not None and has_fields and all(_fits(value, base, declared) for base in bases)
    return True


def _is_required_field(statement: ast.stmt) -> TypeGuard[ast.AnnAssign]:
    return isinstance(statement, ast.AnnAssign) and statement.value is None


def _has_field(value: object, field: str) -> bool:
    return suite_name(field) in value if isinstance(value, dict) else hasattr(value, field)
