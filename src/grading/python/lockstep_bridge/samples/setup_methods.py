"""Turns `setup_method`, `setUpClass` and their relatives into automatic fixtures."""

import inspect
import unittest
from collections.abc import Iterator
from types import ModuleType
from typing import Any

from ..pytest._fixtures import Fixture, FixtureRequest


def module_fixtures(module: ModuleType) -> list[Fixture]:
    def around_module() -> Iterator[None]:
        _call(module, ["setUpModule", "setup_module"], module)
        yield
        _call(module, ["tearDownModule", "teardown_module"], module)

    def around_function(request: FixtureRequest) -> Iterator[None]:
        owner = None if request.cls else module
        _call(owner, ["setup_function"], request.function)
        yield
        _call(owner, ["teardown_function"], request.function)

    return [
        Fixture(around_module, "@module", "module", autouse=True),
        Fixture(around_function, "@function", autouse=True),
    ]


def class_fixtures(cls: Any) -> list[Fixture]:
    def around_class(request: FixtureRequest) -> Iterator[None]:
        if issubclass(cls, unittest.TestCase):
            if getattr(cls, "__unittest_skip__", False):
                raise unittest.SkipTest(getattr(cls, "__unittest_skip_why__", ""))
            request.addfinalizer(cls.doClassCleanups)
            cls.setUpClass()
            request.addfinalizer(cls.tearDownClass)
        _call(cls, ["setup_class"], cls)
        yield
        _call(cls, ["teardown_class"], cls)

    def around_method(request: FixtureRequest) -> Iterator[None]:
        _call(request.instance, ["setup_method"], request.function)
        yield
        _call(request.instance, ["teardown_method"], request.function)

    return [
        Fixture(around_class, f"@class {cls.__qualname__}", "class", autouse=True),
        Fixture(around_method, "@method", autouse=True),
    ]


def _call(owner: object, names: list[str], argument: object) -> None:
    """Calls the first of these functions that exists. Its parameter is optional."""
    for name in names:
        function = getattr(owner, name, None)
        if function is not None and not isinstance(function, Fixture):
            arguments = [argument] if inspect.signature(function).parameters else []
            function(*arguments)
            return
