"""Which members of a module or object the other side sees."""

import importlib
from functools import cache
from pathlib import Path
from typing import Any

from .names import WORKSPACE, names, suite_name


def load(path: str) -> object:
    if not Path(WORKSPACE, path).exists():
        raise FileNotFoundError(f"the tests need the file `{path}`")
    return importlib.import_module(path.removesuffix(".py"))


def exports_of(path: str) -> dict[str, object]:
    """A module's functions, classes and simple constants, under the names that the suite uses."""
    return {
        suite_name(name): value
        for name, value in vars(load(path)).items()
        if name[0] != "_" and (callable(value) or type(value) in (int, float, str))
    }


@cache
def shape_of(cls: Any, attributes: tuple[str, ...]) -> list[object]:
    members = [name for name in {*dir(cls), *attributes} if name[0] != "_" or name in names.values()]
    methods = {name for name in members if callable(getattr(cls, name, None)) and name != "__len__"}
    return [cls.__name__, *(sorted(map(suite_name, group)) for group in (methods, {*members} - methods))]


def missing_attribute(name: str) -> AttributeError:
    """The error for an attribute that one of the suite's objects does not have."""
    return AttributeError(f"this object has no attribute {name!r}")
