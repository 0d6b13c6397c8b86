"""Carries out the suite's calls."""

import inspect
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from .loop import loop, ready
from .names import python_name, suite_name
from .values import (
    SuiteData,
    SuiteFields,
    dump,
    encode,
    encode_result,
    held,
    parse,
    take_released,
)

results: dict[str, str] = {}
"""What the kata declares under `results`."""
exports: list[object] = []
"""The functions and classes that the suite has imported."""
_MANY = 99
_depth = 0


def handle(request: str) -> str:
    global _depth
    _depth += 1
    changed: list[object] = []
    try:
        target, name, arguments, given, dropped = parse(request)
        owner = held[target]
        for each in dropped:
            held.pop(each, None)
        member = getattr(owner, python_name(name)) if name else owner
        if arguments is None:
            result = member() if python_name(name) == "__len__" else member
        else:
            copied = [each for each in arguments if type(each) is list]
            before = repr(copied) if copied else ""
            result = _call(member, arguments, given)
            if copied and repr(copied) != before:
                changed = [encode(arguments)]
        declared = results and results.get(name or suite_name(getattr(member, "__name__", "")))
        threw, wire = False, encode_result(member, result, declared or None)
    except BaseException as error:
        result = error  # The reply may refer to it, so it must live until then.
        threw, wire = True, encode(error)
    released = take_released()
    if _depth == 1 and ready:
        loop.run_ready()
    _depth -= 1
    return dump([threw, wire, released, *changed])


def _call(function: Callable[..., object], arguments: list[Any], given: int) -> object:
    last = arguments[given - 1] if given else None
    if given == len(arguments) and not isinstance(last, SuiteData | SuiteFields):
        return function(*arguments)
    required, positional, names = _signature(getattr(function, "__func__", function))
    bound = inspect.ismethod(function)
    arguments = arguments[: max(given, required - bound)]
    if isinstance(last, SuiteData | SuiteFields):
        fields = last._fields if isinstance(last, SuiteFields) else last
        options = {python_name(key): value for key, value in fields.items() if value is not None}
        # An options object becomes keyword arguments, whether or not the parameters are keyword-only.
        if given > positional - bound or (function in exports and (not options or names & options.keys())):
            return function(*arguments[: given - 1], **options)
    return function(*arguments)


@lru_cache
def _signature(function: Callable[..., object]) -> tuple[int, int, set[str]]:
    """How many positional arguments it needs, how many it takes, and the names of its parameters."""
    try:
        parameters = inspect.signature(function).parameters.values()
    except ValueError:  # Some built-in functions have no signature.
        return _MANY, _MANY, set()
    positional = [each for each in parameters if each.kind <= each.POSITIONAL_OR_KEYWORD]
    most = _MANY if any(each.kind is each.VAR_POSITIONAL for each in parameters) else len(positional)
    return sum(each.default is each.empty for each in positional), most, {each.name for each in parameters}
