"""The ways to end a test early. None is an `Exception`, so that `except Exception` cannot hide it."""

import importlib
from collections.abc import Iterable
from typing import Any, NoReturn


class Failed(BaseException):
    pass


class Skipped(BaseException):
    allow_module_level = False


class XFailed(BaseException):
    pass


class UsageError(BaseException):
    """The test cannot run as it is written. Not even `xfail` excuses that."""


def unsupported(feature: str, available: Iterable[str] = ()) -> UsageError:
    names = ", ".join(f"`{name}`" for name in sorted(available))
    alternatives = f" Available: {names}." if names else ""
    advice = "To use pytest itself, run it in the kata's folder on your computer."
    return UsageError(f"Lockstep's test runner does not support {feature}.{alternatives} {advice}")


def fail(reason: str = "", pytrace: bool = True) -> NoReturn:
    """Fails the test."""
    raise Failed(reason or "The test called `pytest.fail`.")


def skip(reason: str = "", *, allow_module_level: bool = False) -> NoReturn:
    """Skips the rest of the test or, with `allow_module_level`, the whole file."""
    skipped = Skipped(reason)
    skipped.allow_module_level = allow_module_level
    raise skipped


def xfail(reason: str = "") -> NoReturn:
    """Ends the test as an expected failure."""
    raise XFailed(reason)


def importorskip(modname: str, *, reason: str | None = None) -> Any:
    """Returns the module, or skips the test or file if there is no such module."""
    try:
        return importlib.import_module(modname)
    except ModuleNotFoundError:
        skip(reason or f"there is no module {modname!r}", allow_module_level=True)
