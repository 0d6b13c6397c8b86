import re
import traceback
import warnings
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from types import TracebackType
from typing import Any, Generic, TypeVar, overload

from ._outcomes import Failed

E = TypeVar("E", bound=BaseException)
Pattern = str | re.Pattern[str]


class ExceptionInfo(Generic[E]):
    """The exception that `raises` has caught. Read it after the `with` block."""

    value: E
    type: type[E]
    typename: str
    tb: TracebackType | None

    def match(self, regexp: Pattern) -> bool:
        """Fails unless the regular expression occurs in the exception's message or notes."""
        text = "\n".join([str(self.value), *getattr(self.value, "__notes__", [])])
        if not re.search(regexp, text):
            raise AssertionError(f"The message {text!r} does not match the regular expression {regexp!r}.")
        return True

    def errisinstance(self, exc: Any) -> bool:
        return isinstance(self.value, exc)

    def exconly(self) -> str:
        return "".join(traceback.format_exception_only(self.value)).rstrip()

    def __repr__(self) -> str:
        return f"<ExceptionInfo {getattr(self, 'value', None)!r}>"


class _Raises(Generic[E]):
    def __init__(
        self, expected: Any, match: Pattern | None = None, check: Callable[[E], bool] | None = None
    ) -> None:
        if not expected and match is None and check is None:
            raise ValueError("`raises` needs the class of the exception.")
        self._expected = expected or BaseException
        self._match = match
        self._check = check
        self._info = ExceptionInfo[E]()

    def __enter__(self) -> ExceptionInfo[E]:
        return self._info

    def __exit__(self, cls: Any, error: Any, tb: TracebackType | None) -> bool:
        if cls is None:
            raise Failed(f"No {_names(self._expected)} was raised.")
        if not issubclass(cls, self._expected):
            return False
        vars(self._info).update(value=error, type=cls, typename=cls.__name__, tb=tb)
        if self._match is not None:
            self._info.match(self._match)
        if self._check and not self._check(error):
            raise AssertionError(f"`check` is false for {error!r}.")
        return True


@overload
def raises(
    expected_exception: type[E] | tuple[type[E], ...] = (),
    *,
    match: Pattern | None = None,
    check: Callable[[E], bool] | None = None,
) -> AbstractContextManager[ExceptionInfo[E]]: ...
@overload
def raises(
    expected_exception: type[E] | tuple[type[E], ...], func: Callable[..., object], *args: Any, **kwargs: Any
) -> ExceptionInfo[E]: ...
def raises(expected_exception: Any = (), func: Any = ..., *args: Any, **kwargs: Any) -> Any:
    """Fails unless the `with` block, or the call of `func`, raises the exception."""
    if func is ...:
        return _Raises(expected_exception, **kwargs)
    if not callable(func):
        raise TypeError(f"{func!r} is not a function. Write `with pytest.raises(SomeError, match=…):`.")
    with _Raises[Any](expected_exception) as info:
        func(*args, **kwargs)
    return info


@contextmanager
def warns(
    expected_warning: type[Warning] | tuple[type[Warning], ...] = Warning, *, match: Pattern | None = None
) -> Iterator[list[warnings.WarningMessage]]:
    """Fails unless the `with` block issues the warning."""
    with warnings.catch_warnings(record=True) as issued:
        warnings.simplefilter("always")
        yield issued
    messages = [str(each.message) for each in issued if issubclass(each.category, expected_warning)]
    if not any(re.search(match or "", message) for message in messages):
        matching = f" that matches {match!r}" if match else ""
        raise Failed(f"No {_names(expected_warning)}{matching} was issued.")


def _names(classes: Any) -> str:
    if isinstance(classes, tuple):
        return " or ".join(map(_names, classes))
    return str(getattr(classes, "__name__", classes))
