"""Finds the function that a decorator's wrapper stands for."""

from contextlib import suppress
from types import CodeType, FrameType, FunctionType

from .classes import members_named


def decorated_by(frame: FrameType) -> CodeType | None:
    """The function in the frame's closure whose name now refers to the frame's own function."""
    code = frame.f_code
    candidates = [frame.f_locals.get(name) for name in code.co_freevars]
    seen: set[int] = set()
    while candidates:
        function = candidates.pop()
        if type(function) is not FunctionType or id(function) in seen:
            continue
        seen.add(id(function))
        if function.__code__ is not code and _code_under_name_of(function) is code:
            return function.__code__
        for cell in function.__closure__ or ():  # It may be the wrapper of a further decorator.
            with suppress(ValueError):  # The cell is empty.
                candidates.append(cell.cell_contents)
    return None


def _code_under_name_of(function: FunctionType) -> CodeType | None:
    first, *rest = function.__code__.co_qualname.split(".")  # type: ignore[attr-defined]
    found = function.__globals__.get(first)
    for name in rest:
        members = members_named(found, name) if issubclass(type(found), type) else []  # type: ignore[arg-type]
        found = members[0] if members else None
    if type(found) is property:
        found = found.fget
    return found.__code__ if type(found) is FunctionType else None
