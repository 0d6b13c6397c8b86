"""Describes an exception for the host."""

import traceback
from functools import cache
from pathlib import Path

_LIBRARY = Path(__file__).resolve().parent


def missing_export(name: str) -> LookupError:
    return LookupError(f"the tests need {name}: pass it to lockstep.serve in main.py")


def describe(error: BaseException) -> dict[str, object]:
    """An exception, with the innermost line of the learner's own code that led to it."""
    name = type(error).__name__
    described: dict[str, object] = {"message": f"{name}: {error}" if str(error) else name}
    for frame, line in traceback.walk_tb(error.__traceback__):
        if _is_own_file(frame.f_code.co_filename):
            described |= {"file": frame.f_code.co_filename, "line": line}
    return described


@cache
def _is_own_file(name: str) -> bool:
    path = Path(name).resolve()
    is_library = _LIBRARY in path.parents or "site-packages" in path.parts
    return path.is_file() and _LIBRARY.parent in path.parents and not is_library
