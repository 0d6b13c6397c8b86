"""Runs one case, and applies its `skip` and `xfail` marks."""

import asyncio
import inspect
import os
import platform
import sys
import unittest
from collections.abc import Awaitable
from typing import Any

from ..pytest._marks import Mark
from ..pytest._outcomes import Failed, Skipped, UsageError, XFailed
from .cases import Case
from .fixtures import Lifetimes, Resolver


def run_case(case: Case, lifetimes: Lifetimes) -> str | None:
    """Raises if the test fails. Returns the reason if it is skipped or fails as expected."""
    try:
        _run_with_marks(case, lifetimes)
    except (Skipped, unittest.SkipTest) as skipped:
        return str(skipped)
    except XFailed as expected:
        return f"expected to fail: {expected}" if str(expected) else "expected to fail"
    finally:
        lifetimes.end(case)
    return None


def _run_with_marks(case: Case, lifetimes: Lifetimes) -> None:
    for mark in case.marks:
        if mark.name == "skip" or (mark.name == "skipif" and _applies(mark, case)):
            raise Skipped(mark.kwargs.get("reason", mark.args[0] if mark.args else ""))
    xfail = next((mark.kwargs for mark in case.marks if mark.name == "xfail" and _applies(mark, case)), None)
    if xfail is None:
        _run(case, lifetimes)
        return
    expected = XFailed(xfail.get("reason") or "")
    if not xfail.get("run", True):
        raise expected
    excused = xfail.get("raises") or (Exception, Failed, SystemExit, asyncio.CancelledError)
    try:
        _run(case, lifetimes)
    except excused:
        raise expected from None
    if xfail.get("strict"):
        raise Failed("The test passed, but `xfail(strict=True)` requires it to fail.")
    print("Warning: the test passed, although it is marked with xfail.")


def _applies(mark: Mark, case: Case) -> bool:
    conditions = [mark.kwargs["condition"]] if "condition" in mark.kwargs else mark.args
    for condition in conditions:
        if isinstance(condition, str):
            condition = eval(condition, {"os": os, "sys": sys, "platform": platform, **vars(case.module)})
        elif "reason" not in mark.kwargs:
            raise UsageError(f"`{mark.name}` with a condition also needs `reason=`.")
        if condition:
            return True
    return not conditions


def _run(case: Case, lifetimes: Lifetimes) -> None:
    instance = None
    if case.classes:
        cls = case.classes[-1]
        instance = cls(case.name) if issubclass(cls, unittest.TestCase) else cls()
    function = getattr(instance if case.classes else case.module, case.name)
    resolver = Resolver(case, instance, function, lifetimes)
    values = {name: resolver.value(name) for name in case.needed_names()}
    if isinstance(instance, unittest.TestCase):
        _run_unittest(instance, function)
        return
    result = function(**{name: values[name] for name in case.arguments})
    if inspect.isawaitable(result):
        result = _await(result, lifetimes.loop)
    if result is not None:
        print(f"Warning: the test returned {result!r}, which nothing checks. Use assert instead of return.")


def _await(test: Awaitable[object], loop: asyncio.AbstractEventLoop) -> object:
    """Cancels the tasks that the test leaves behind, so that they cannot run during the next one."""
    earlier = asyncio.all_tasks(loop)
    try:
        return loop.run_until_complete(test)
    finally:
        if left := asyncio.all_tasks(loop) - earlier:
            for task in left:
                task.cancel()
            loop.run_until_complete(asyncio.wait(left))


def _run_unittest(test: unittest.TestCase, method: object) -> None:
    if inspect.iscoroutinefunction(method) and not isinstance(test, unittest.IsolatedAsyncioTestCase):
        raise UsageError("`TestCase` never awaits an `async` test. Use `unittest.IsolatedAsyncioTestCase`.")
    result = _Result()
    test.run(result)
    if result.raised:
        raise result.raised[0]
    if result.unexpectedSuccesses:
        raise Failed("The test passed, but `expectedFailure` requires it to fail.")
    if result.expectedFailures:
        raise XFailed
    for skipped, reason in result.skipped:
        if skipped is test:
            raise Skipped(reason)


class _Result(unittest.TestResult):
    """Keeps the exceptions themselves instead of their text."""

    def __init__(self) -> None:
        super().__init__()
        self.raised: list[BaseException] = []

    def addError(self, test: object, err: Any) -> None:  # noqa: N802
        self.raised.append(err[1])

    def addFailure(self, test: object, err: Any) -> None:  # noqa: N802
        self.addError(test, err)

    def addSubTest(self, test: object, subtest: object, err: Any) -> None:  # noqa: N802
        if err:
            print(f"Failed: {subtest}")
            self.addError(test, err)
