"""The part of pytest's interface that sample tests can use. This is Lockstep's own implementation."""

from typing import TYPE_CHECKING

from ._approx import approx
from ._builtin_fixtures import CaptureFixture, MonkeyPatch
from ._fixtures import FixtureRequest, fixture
from ._marks import mark, param
from ._outcomes import fail, importorskip, skip, unsupported, xfail
from ._raises import ExceptionInfo, raises, warns

__all__ = [
    "CaptureFixture",
    "ExceptionInfo",
    "FixtureRequest",
    "MonkeyPatch",
    "approx",
    "fail",
    "fixture",
    "importorskip",
    "mark",
    "param",
    "raises",
    "skip",
    "warns",
    "xfail",
]

# Hidden from type checkers, which would otherwise accept every name.
if not TYPE_CHECKING:

    def __getattr__(name: str) -> object:
        if name.startswith("_"):
            raise AttributeError(name)
        raise unsupported(f"`pytest.{name}`", __all__)
