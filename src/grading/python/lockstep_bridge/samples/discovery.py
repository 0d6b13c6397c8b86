"""Finds a module's tests by pytest's rules, and what looks like a test but is left out by those rules."""

import ast
import inspect
import unittest
from collections.abc import Iterator
from dataclasses import dataclass, replace
from pathlib import Path
from types import ModuleType
from typing import Any

from ..pytest import _builtin_fixtures
from ..pytest._fixtures import Fixture
from ..pytest._marks import marks_of
from ..pytest._outcomes import UsageError, unsupported
from .cases import Case, expand, required_arguments
from .setup_methods import class_fixtures, module_fixtures


@dataclass
class NotRun:
    titles: list[str]
    cause: str | UsageError
    """The reason for skipping it, or the error with which it fails."""


def discover(module: ModuleType, conftests: list[ModuleType]) -> list[Case | NotRun]:
    for each in [*conftests, module]:
        for name, value in vars(each).items():
            if name.startswith("pytest_") and not inspect.ismodule(value):
                raise unsupported(f"hooks and plugins, such as `{name}`")
    context = Case(module, marks=marks_of(module))
    for each in [_builtin_fixtures, *conftests]:
        context = _with_fixtures(context, [], vars(each))
    context = _with_fixtures(context, module_fixtures(module), vars(module))
    tree = ast.parse(Path(str(module.__file__)).read_bytes())
    return [*_tests_in(dict(vars(module)), context), *_unreachable(tree, [])]


def _with_fixtures(context: Case, implicit: list[Fixture], members: dict[str, Any]) -> Case:
    declared = [
        replace(value, name=value.name or name, is_method=bool(context.classes))
        for name, value in sorted(members.items())
        if isinstance(value, Fixture)
    ]
    fixtures = dict(context.fixtures)
    for fixture in [*implicit, *declared]:
        name = str(fixture.name)
        fixtures[name] = [*fixtures.get(name, []), fixture]
    return replace(context, fixtures=fixtures)


def _is_test(name: str, value: object) -> bool:
    function = getattr(value, "__func__", value) if name.startswith("test") else None
    return callable(function) and not isinstance(function, Fixture | type)


def _tests_in(members: dict[str, Any], context: Case) -> Iterator[Case | NotRun]:
    for name, value in members.items():
        is_candidate = inspect.isclass(value) or _is_test(name, value)
        if not is_candidate or not getattr(value, "__test__", True):
            continue
        inner = replace(context, name=name, titles=[*context.titles, name])
        yield from _class_tests(value, inner) if inspect.isclass(value) else _function_tests(value, inner)


def _function_tests(member: Any, context: Case) -> Iterator[Case | NotRun]:
    function = getattr(member, "__func__", member)
    is_unittest = context.classes and issubclass(context.classes[-1], unittest.TestCase)
    arguments = [] if is_unittest else required_arguments(member, bool(context.classes))
    try:
        if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
            raise UsageError("A test cannot contain `yield`: its body would never run. Only a fixture can.")
        yield from expand(replace(context, arguments=arguments, marks=marks_of(function) + context.marks))
    except UsageError as error:
        yield NotRun(context.titles, error)


def _class_tests(cls: Any, context: Case) -> Iterator[Case | NotRun]:
    members: dict[str, Any] = {}
    for base in reversed(cls.__mro__):
        for name, value in vars(base).items():
            members.pop(name, None)  # An overriding method runs in the position of its own class.
            members[name] = value
    if reason := _why_not_collected(cls, context.name):
        is_own = cls.__module__ == context.module.__name__
        has_tests = any(_is_test(name, value) for name, value in members.items())
        if is_own and has_tests and not type.__subclasses__(cls):
            yield NotRun(context.titles, reason)
        return
    marks = [mark for base in reversed(cls.__mro__) for mark in marks_of(base)]
    context = replace(context, classes=[*context.classes, cls], marks=marks + context.marks)
    context = _with_fixtures(context, class_fixtures(cls), members)
    if issubclass(cls, unittest.TestCase):
        members = dict(sorted(members.items()))
        if "runTest" in members:
            yield NotRun([*context.titles, "runTest"], unsupported("`runTest`"))
    yield from _tests_in(members, context)


def _why_not_collected(cls: Any, name: str) -> str | None:
    if inspect.isabstract(cls):
        return "pytest does not collect an abstract class"
    if issubclass(cls, unittest.TestCase):
        return None
    if not name.startswith("Test") and getattr(cls, "__test__", None) is not True:
        return "pytest collects a class only if its name starts with Test"
    if cls.__init__ is not object.__init__ or cls.__new__ is not object.__new__:
        return "pytest does not collect a class that has a constructor; use setup_method"
    return None


_Definition = ast.FunctionDef | ast.AsyncFunctionDef | ast.ClassDef


def _unreachable(parent: ast.Module | _Definition, titles: list[str]) -> Iterator[NotRun]:
    """Tests that were copied without being renamed, or indented into another test."""
    tests = [
        node for node in parent.body if isinstance(node, _Definition) and node.name.lower().startswith("test")
    ]
    last = {node.name: node for node in tests}
    for node in tests:
        located = [*titles, f"{node.name} (line {node.lineno})"]
        if not isinstance(parent, ast.Module | ast.ClassDef):
            if not any(isinstance(each, ast.Name) and each.id == node.name for each in ast.walk(parent)):
                yield NotRun(located, "pytest does not collect a test inside a function")
        elif last[node.name] is not node:
            yield NotRun(located, f"line {last[node.name].lineno} defines the same name again")
        else:
            yield from _unreachable(node, [*titles, node.name])
