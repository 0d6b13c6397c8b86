import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal
from numbers import Complex
from typing import Any


def approx(expected: Any, rel: Any = None, abs: Any = None, nan_ok: bool = False) -> Any:
    """Equals a number, or a list, tuple or dict of numbers, within a tolerance: by default a millionth."""
    if isinstance(expected, Collection) and not isinstance(expected, Mapping | Sequence):
        raise TypeError(f"`approx` needs an ordered collection, not {expected!r}.")
    if isinstance(expected, Mapping) or _is_sequence(expected):
        items = expected.values() if isinstance(expected, Mapping) else expected
        if any(isinstance(item, type(expected)) for item in items):
            raise TypeError(f"`approx` cannot compare nested collections, such as {expected!r}.")
    return _Approximation(expected, rel, abs, nan_ok)


def _is_sequence(value: object) -> bool:
    return isinstance(value, Sequence) and not isinstance(value, str | bytes)


def _is_number(value: object) -> bool:
    return isinstance(value, Complex | Decimal) and not isinstance(value, bool)


@dataclass(eq=False, repr=False)
class _Approximation:
    expected: Any
    relative: Any
    absolute: Any
    nan_ok: bool

    def __eq__(self, actual: Any) -> bool:
        expected = self.expected
        if isinstance(expected, Mapping):
            same_keys = isinstance(actual, Mapping) and actual.keys() == expected.keys()
            return same_keys and all(self._is_close(actual[key], expected[key]) for key in expected)
        if _is_sequence(expected):
            same_length = isinstance(actual, Collection) and len(actual) == len(expected)
            return same_length and all(map(self._is_close, actual, expected))
        return self._is_close(actual, expected)

    def __bool__(self) -> bool:
        raise AssertionError("`approx` needs a comparison, as in `assert value == approx(0.3)`.")

    def __repr__(self) -> str:
        if isinstance(self.expected, Mapping):
            entries = (f"{key!r}: {self._describe(value)}" for key, value in self.expected.items())
            return "{" + ", ".join(entries) + "}"
        if _is_sequence(self.expected):
            return "[" + ", ".join(map(self._describe, self.expected)) + "]"
        return self._describe(self.expected)

    def _describe(self, value: Any) -> str:
        if _is_number(value) and math.isfinite(abs(value)):
            return f"{value} ± {float(self._tolerance(value)):.2g}"
        return repr(value)

    def _is_close(self, actual: Any, expected: Any) -> bool:
        if isinstance(expected, bool):
            return actual is expected
        if actual == expected:
            return True
        if not _is_number(expected) or not isinstance(actual, Complex | Decimal):
            return False
        if math.isnan(abs(expected)):
            return self.nan_ok and math.isnan(abs(actual))
        return math.isfinite(abs(expected)) and bool(abs(expected - actual) <= self._tolerance(expected))

    def _tolerance(self, expected: Any) -> Any:
        number = Decimal if isinstance(expected, Decimal) else float
        absolute = number("1e-12") if self.absolute is None else self.absolute
        relative = number("1e-6") if self.relative is None else self.relative
        if not (absolute >= 0 and relative >= 0):
            raise ValueError("A tolerance of `approx` must be 0 or more.")
        if self.relative is None and self.absolute is not None:
            return absolute
        return max(absolute, relative * abs(expected))
