"""Sets up fixtures, keeps each for its scope, and tears them down."""

import asyncio
import inspect
from collections import defaultdict
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import Any

from ..pytest._fixtures import SCOPES, Fixture, FixtureRequest, Node, Scope
from ..pytest._outcomes import UsageError
from .cases import Case, required_arguments

_ENDED = object()


@dataclass
class _Lifetime:
    values: dict[object, object] = field(default_factory=dict)
    finalisers: ExitStack = field(default_factory=ExitStack)


class Lifetimes:
    """The live fixtures of one file. Each file has fresh modules, so no scope is wider than that."""

    def __init__(self, loop: asyncio.AbstractEventLoop, cases: list[Case]) -> None:
        self.loop = loop
        self._open: dict[object, _Lifetime] = defaultdict(_Lifetime)
        self._last_case = {owner: case for case in cases for owner in _owners(case)}

    def of(self, case: Case, scope: Scope) -> _Lifetime:
        if scope == "class" and case.classes:
            return self._open[case.classes[-1]]
        return self._open[case if scope in ("class", "function") else case.module]

    def find(self, case: Case, key: object) -> _Lifetime | None:
        return next((self._open[each] for each in _owners(case) if key in self._open[each].values), None)

    def end(self, case: Case) -> None:
        """Tears down every scope of which this is the last test."""
        with ExitStack() as ending:
            for owner in _owners(case):
                if self._last_case[owner] is case and owner in self._open:
                    ending.callback(self._open.pop(owner).finalisers.close)


def _owners(case: Case) -> list[object]:
    return [case.module, *case.classes, case]


@dataclass
class Resolver:
    """Supplies the fixtures of one test."""

    case: Case
    instance: object
    function: object
    lifetimes: Lifetimes

    def value(self, name: str, requesters: tuple[Fixture, ...] = ()) -> object:
        """`requesters` are the fixtures that are waiting for this one, the direct one last."""
        if name == "request":
            return self._request(requesters)
        if name in self.case.values:
            return self.case.values[name]
        fixture = self._definition(name, requesters)
        names = required_arguments(fixture.function, fixture.is_method)
        arguments = {each: self.value(each, (*requesters, fixture)) for each in names}
        # A fixture of a wide scope is shared only by the tests that give it the same inputs.
        inputs = [self.case.params.get(name), *(arguments[each] for each in names if each != "request")]
        key = (fixture, *map(id, inputs))
        lifetime = self.lifetimes.find(self.case, key)
        if lifetime is None:
            lifetime = self.lifetimes.of(self.case, fixture.scope)
            lifetime.values[key] = self._set_up(fixture, arguments, lifetime)
        return lifetime.values[key]

    def _definition(self, name: str, requesters: tuple[Fixture, ...]) -> Fixture:
        if name not in self.case.fixtures:
            names = sorted(filter(str.isidentifier, [*self.case.fixtures, "request"]))
            known = ", ".join(f"`{each}`" for each in names)
            raise UsageError(f"There is no fixture `{name}` in Lockstep's test runner. Available: {known}.")
        candidates = [each for each in self.case.fixtures[name] if each not in requesters]
        if not candidates:
            raise UsageError(f"The fixture `{name}` depends on itself.")
        fixture = candidates[-1]
        if requesters and SCOPES.index(fixture.scope) > SCOPES.index(requesters[-1].scope):
            raise UsageError(
                f"The fixture `{requesters[-1].name}` cannot use `{name}`, whose scope is narrower."
            )
        return fixture

    def _request(self, requesters: tuple[Fixture, ...]) -> FixtureRequest:
        case = self.case
        scope = requesters[-1].scope if requesters else "function"
        request = FixtureRequest(
            node=Node(case.titles[-1]),
            module=case.module,
            cls=case.classes[-1] if case.classes else None,
            instance=self.instance,
            function=self.function,
            scope=scope,
            addfinalizer=self.lifetimes.of(case, scope).finalisers.callback,
            getfixturevalue=lambda name: self.value(name, requesters),
        )
        if requesters and requesters[-1].name in case.params:
            vars(request)["param"] = case.params[requesters[-1].name]
        return request

    def _set_up(self, fixture: Fixture, arguments: dict[str, object], lifetime: _Lifetime) -> object:
        function = fixture.function
        if fixture.is_method:
            # What a fixture of a wider scope stores on `self` reaches no test, not even the first.
            instance = self.instance if fixture.scope == "function" else type(self.instance)()
            function = function.__get__(instance)
        result = function(**arguments)
        if inspect.iscoroutinefunction(function):
            return self.lifetimes.loop.run_until_complete(result)
        if not inspect.isgeneratorfunction(function) and not inspect.isasyncgenfunction(function):
            return result

        def tear_down() -> None:
            if self._advance(result) is not _ENDED:
                raise UsageError(f"The fixture `{fixture.name}` yields more than once.")

        value = self._advance(result)
        if value is _ENDED:
            raise UsageError(f"The fixture `{fixture.name}` ended before its `yield`.")
        lifetime.finalisers.callback(tear_down)
        return value

    def _advance(self, generator: Any) -> object:
        if inspect.isasyncgen(generator):
            return self.lifetimes.loop.run_until_complete(anext(generator, _ENDED))
        return next(generator, _ENDED)
