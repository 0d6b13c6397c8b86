import inspect
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Any

from ._outcomes import UsageError, unsupported

Ids = Iterable[object] | Callable[[Any], object] | None


@dataclass(frozen=True)
class Mark:
    name: str
    args: tuple[Any, ...] = ()
    kwargs: dict[str, Any] = field(default_factory=dict)

    def __call__(self, *args: Any, **kwargs: Any) -> Any:
        """Marks a function or class. With any other arguments, returns a mark that has them."""
        target: Any = args[0] if len(args) == 1 and not kwargs else None
        function = getattr(target, "__func__", target)
        if not (inspect.isroutine(target) or inspect.isclass(target)):
            return Mark(self.name, self.args + args, self.kwargs | kwargs)
        function.pytestmark = [*marks_of(function), self]
        return target


def marks_of(owner: object) -> list[Mark]:
    """The marks of a function, class or module, without inherited ones."""
    marks = getattr(owner, "__dict__", {}).get("pytestmark", [])
    return [marks] if isinstance(marks, Mark) else list(marks)


class _Marks:
    skip = Mark("skip")
    """Skips the test: `skip(reason="…")`."""
    skipif = Mark("skipif")
    """Skips the test if the condition is true: `skipif(condition, reason="…")`."""
    xfail = Mark("xfail")
    """Expects the test to fail. It takes a condition, and `reason`, `raises`, `strict` and `run`."""
    usefixtures = Mark("usefixtures")
    """Sets up the named fixtures without passing them to the test."""
    asyncio = Mark("asyncio")
    """Optional: an `async` test runs without it too."""

    def parametrize(
        self,
        argnames: str | Sequence[str],
        argvalues: Iterable[object],
        indirect: bool | Sequence[str] = False,
        ids: Ids = None,
    ) -> Mark:
        """Runs the test once for each of `argvalues`."""
        values = list(argvalues) if isinstance(argvalues, Iterator) else argvalues
        return Mark("parametrize", (argnames, values, indirect, ids))

    def __getattr__(self, name: str) -> Mark:
        if name.startswith("_"):
            raise AttributeError(name)
        if name in ("parameterize", "parametrise", "parameterise"):
            raise UsageError(f"There is no mark `{name}`. pytest spells it `parametrize`.")
        if name == "filterwarnings":
            raise unsupported("`pytest.mark.filterwarnings`")
        print(f"Warning: pytest.mark.{name} has no effect.")
        return Mark(name)


mark = _Marks()


@dataclass(frozen=True)
class Param:
    values: Sequence[Any]
    marks: Sequence[Mark] = ()
    id: str | None = None


def param(*values: object, marks: Mark | Sequence[Mark] = (), id: str | None = None) -> Param:
    """One case of `parametrize`, with its own marks or ID."""
    return Param(values, [marks] if isinstance(marks, Mark) else marks, id)
