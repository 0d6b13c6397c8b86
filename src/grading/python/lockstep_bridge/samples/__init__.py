"""Runs a learner's own tests as pytest would. `same-as-pytest.slow.test.ts` compares the two."""

import sys
import unittest
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path

from .. import pytest
from ..pytest._outcomes import Failed, Skipped, UsageError, XFailed
from .asserts import import_with_asserts
from .blocking_loop import BlockingLoop, as_current_loop
from .cases import Case
from .discovery import NotRun, discover
from .fixtures import Lifetimes
from .running import run_case

Test = tuple[list[str], Callable[[], str | None]]
"""A test's titles and a function that runs it. That returns a reason if the test counts as skipped."""


def collect(file: Path) -> list[Test]:
    """The tests in a file under the working directory."""
    sys.modules["pytest"] = sys.modules["pytest_asyncio"] = pytest
    loop = BlockingLoop()
    search_path = [str(file.parent), *sys.path]

    @contextmanager
    def environment() -> Iterator[None]:
        with pytest.MonkeyPatch.context() as patch, as_current_loop(loop):
            patch.setattr(sys, "path", search_path)
            try:
                yield
            except (Failed, XFailed, UsageError) as error:
                raise AssertionError(str(error)).with_traceback(error.__traceback__) from None

    with environment():
        found = _load(file)
    lifetimes = Lifetimes(loop, [each for each in found if isinstance(each, Case)])

    def run(test: Case | NotRun) -> str | None:
        with environment():
            if isinstance(test, Case):
                return run_case(test, lifetimes)
            if isinstance(test.cause, str):
                return test.cause
            raise test.cause

    return [(test.titles, partial(run, test)) for test in found]


def _load(file: Path) -> list[Case | NotRun]:
    root = Path.cwd()
    paths = [folder / "conftest.py" for folder in reversed(file.parents) if folder.is_relative_to(root)]
    try:
        conftests = [import_with_asserts(path, root) for path in paths if path.exists()]
        module = import_with_asserts(file, root)
    except (Skipped, unittest.SkipTest) as skipped:
        if isinstance(skipped, Skipped) and not skipped.allow_module_level:
            advice = "To skip a test, use `@pytest.mark.skip`. To skip a file, add `allow_module_level=True`."
            raise UsageError(advice).with_traceback(skipped.__traceback__) from None
        return [NotRun([file.name], str(skipped))]
    return discover(module, conftests)
