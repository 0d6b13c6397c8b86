"""Describes the running functions of the learner's."""

import dis
import inspect
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from types import CodeType, FrameType, ModuleType
from typing import Any

from ..calls import passed_by
from ..names import WORKSPACE
from .classes import is_shown, name_of
from .decorators import decorated_by
from .heap import Heap
from .readers import limits, text_of

_CONSTRUCTORS = ("__init__", "__post_init__")


@dataclass(slots=True)
class Invocation:
    """One run of a function, across `await` and `yield`."""

    id: int
    call: Any
    """The recorder's call that it belongs to, or None if that is not traced."""
    is_first: bool
    """Whether that call began with it."""


Stack = list[tuple[FrameType, Invocation]]


def file_of(frame: FrameType) -> str:
    return frame.f_code.co_filename.removeprefix(WORKSPACE)


def line_of(frame: FrameType) -> int:
    return frame.f_lineno or frame.f_code.co_firstlineno


def is_constructor(code: CodeType) -> bool:
    return code.co_name in _CONSTRUCTORS and code.co_argcount > 0


def call_name(frame: FrameType) -> str:
    code = frame.f_code
    if is_constructor(code):
        return name_of(type(frame.f_locals[code.co_varnames[0]]))
    return (decorated_by(frame) or code).co_name


def call_text(frame: FrameType) -> str:
    """The call that has just begun, as in `get('a')`."""
    names, rest, keywords, values = inspect.getargvalues(frame)
    positional = [values[name] for name in names[: frame.f_code.co_argcount] if name not in ("self", "cls")]
    named = {name: values[name] for name in names[frame.f_code.co_argcount :] if values[name] is not None}
    if rest:
        positional.extend(values[rest])
    decorated = decorated_by(frame)
    if decorated and decorated.co_varnames[:1] == ("self",) and "self" not in names:
        del positional[:1]
    if keywords:
        named.update(values[keywords])
    if passed := passed_by(frame.f_back):
        count, given = passed
        del positional[count:]
        known = {**values, **named}
        named = {name: known[name] for name in given if name in known}
    return f"{call_name(frame)}({arguments_text(positional, named)})"


def arguments_text(positional: Iterable[object], named: dict[str, object]) -> str:
    keywords = [f"{name}={text_of(value)}" for name, value in named.items()]
    return ", ".join([*map(text_of, positional), *keywords])


def snapshot(kind: str, stack: Stack, result: object) -> dict[str, object]:
    """The recorder's `Snapshot`."""
    heap = Heap()
    taken: dict[str, object] = {"kind": kind}
    if kind == "throw" or (kind == "return" and _has_result(stack[-1][0].f_code, result)):
        taken["result"] = heap.value(result)
    omitted = len(stack) - limits["frames"]
    if omitted > 0:
        taken["omittedFrames"] = omitted
        stack = [stack[0], *stack[omitted + 1 :]]
    innermost_first = [_describe(frame, invocation, heap) for frame, invocation in reversed(stack)]
    return {**taken, "stack": innermost_first[::-1], "objects": heap.objects()}


def _has_result(code: CodeType, result: object) -> bool:
    """The caller of a constructor or a generator does not get the None that it returns."""
    is_generator = code.co_flags & (inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR)
    return result is not None or not (is_generator or is_constructor(code))


def _describe(frame: FrameType, invocation: Invocation, heap: Heap) -> object:
    variables = {name: value for name, value in frame.f_locals.items() if is_shown(name)}
    scopes = {name: "outer" if name in frame.f_code.co_freevars else "local" for name in variables}
    for name in _global_names(frame.f_code):
        if name in frame.f_globals and _is_state(frame.f_globals[name]):
            variables.setdefault(name, frame.f_globals[name])
    return {
        "id": invocation.id,
        "name": frame.f_code.co_qualname.rpartition("<locals>.")[2],  # type: ignore[attr-defined]
        "file": file_of(frame),
        "line": line_of(frame),
        "variables": [(name, heap.value(value)) for name, value in variables.items()],
        "declarations": [{"scope": scopes.get(name, "module"), "offset": 0} for name in variables],
    }


@cache
def _global_names(code: CodeType) -> list[str]:
    """The globals that a function uses. `co_names` also has its attributes."""
    return [each.argval for each in dis.get_instructions(code) if each.opname.endswith("_GLOBAL")]


def _is_state(value: object) -> bool:
    return not callable(value) and not issubclass(type(value), ModuleType)
