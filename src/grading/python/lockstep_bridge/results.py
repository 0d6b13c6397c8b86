"""Sees what the suite's calls return."""


def check_result(function: object, result: object) -> None:
    """Runs after every call, so it must be fast. A coroutine's result arrives when it has been awaited.

    `function` is the bound method, function or class. For an attribute, it is the value itself.
    """
