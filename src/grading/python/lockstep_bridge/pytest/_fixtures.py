from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from types import ModuleType
from typing import Any, Literal, NoReturn, get_args

from ._marks import Ids
from ._outcomes import UsageError, unsupported

Scope = Literal["session", "package", "module", "class", "function"]
SCOPES: tuple[Scope, ...] = get_args(Scope)
"""From the widest to the narrowest."""


@dataclass(frozen=True, eq=False)
class Fixture:
    function: Any
    name: str | None = None
    scope: Scope = "function"
    autouse: bool = False
    params: list[object] | None = None
    ids: Ids = None
    is_method: bool = False

    def __call__(self, *args: object, **kwargs: object) -> NoReturn:
        name = self.name or self.function.__name__
        raise UsageError(f"Do not call the fixture `{name}`. Give the test a parameter of that name.")


def fixture(
    fixture_function: Callable[..., object] | None = None,
    *,
    scope: Scope = "function",
    params: Iterable[object] | None = None,
    autouse: bool = False,
    ids: Ids = None,
    name: str | None = None,
) -> Any:
    """A test with a parameter of the function's name receives what the function returns or yields."""
    if scope not in SCOPES:
        raise unsupported(f"the scope {scope!r}", SCOPES)
    defined = Fixture(fixture_function, name, scope, autouse, None if params is None else list(params), ids)
    return defined if fixture_function else lambda function: replace(defined, function=function)


@dataclass
class Node:
    name: str

    def __getattr__(self, name: str) -> NoReturn:
        if name.startswith("_"):
            raise AttributeError(name)
        raise unsupported(f"`request.node.{name}`", vars(self))


@dataclass
class FixtureRequest:
    """The fixture `request`. In a fixture that has parameters, `param` is the current one."""

    node: Node
    module: ModuleType
    cls: Any
    instance: Any
    function: Any
    scope: Scope
    addfinalizer: Callable[[Callable[[], object]], object]
    getfixturevalue: Callable[[str], Any]

    def __getattr__(self, name: str) -> Any:
        if name == "param" or name.startswith("_"):
            raise AttributeError(f"this request has no attribute {name!r}")
        raise unsupported(f"`request.{name}`", vars(self))
