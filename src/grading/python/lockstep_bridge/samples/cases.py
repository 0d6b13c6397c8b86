"""Expands a test function into one case for each combination of its parameters."""

import enum
import inspect
import itertools
import re
import sys
from collections import Counter
from collections.abc import Iterable, Sequence, Sized
from dataclasses import dataclass, field, replace
from types import ModuleType
from typing import Any

from ..pytest._fixtures import SCOPES, Fixture
from ..pytest._marks import Ids, Mark, Param
from ..pytest._outcomes import UsageError


@dataclass(eq=False)
class Case:
    module: ModuleType
    titles: list[str] = field(default_factory=list)
    classes: list[Any] = field(default_factory=list)
    """The enclosing classes, outermost first."""
    name: str = ""
    arguments: list[str] = field(default_factory=list)
    marks: list[Mark] = field(default_factory=list)
    fixtures: dict[str, list[Fixture]] = field(default_factory=dict)
    """The definitions of each name. A later one overrides an earlier one."""
    values: dict[str, object] = field(default_factory=dict)
    """What `parametrize` passes directly."""
    params: dict[str, object] = field(default_factory=dict)
    """The `request.param` of each fixture that has one."""

    def needed_names(self) -> list[str]:
        """The fixtures and parameters that the test uses, even indirectly, in the order of their setup."""
        automatic = [name for name, chain in self.fixtures.items() if any(each.autouse for each in chain)]
        marked = [name for mark in self.marks if mark.name == "usefixtures" for name in mark.args]
        ranks: dict[str, int] = {}

        def visit(name: str) -> None:
            if name in ranks:
                return
            active = self.active_fixtures(name)
            ranks[name] = SCOPES.index(active[0].scope if active else "function")
            for fixture in active:
                for argument in required_arguments(fixture.function, fixture.is_method):
                    visit(argument)

        for name in [*automatic, *marked, *self.arguments]:
            visit(name)
        return sorted(ranks, key=ranks.__getitem__)

    def active_fixtures(self, name: str) -> list[Fixture]:
        """The nearest definition, followed by the overridden ones that it requests."""
        if name in self.values:
            return []
        active = []
        for fixture in reversed(self.fixtures.get(name, [])):
            active.append(fixture)
            if name not in required_arguments(fixture.function, fixture.is_method):
                break
        return active


def required_arguments(function: Any, is_method: bool) -> list[str]:
    """The parameters that neither a default, `self` nor a `mock.patch` decorator supplies."""
    has_self = is_method and not isinstance(function, staticmethod)
    function = getattr(function, "__func__", function)
    names = [
        each.name
        for each in list(inspect.signature(function).parameters.values())[has_self:]
        if each.default is each.empty and each.kind in (each.POSITIONAL_OR_KEYWORD, each.KEYWORD_ONLY)
    ]
    mocks = sum(
        not patch.attribute_name and patch.new is sys.modules["unittest.mock"].DEFAULT
        for patch in getattr(function, "patchings", [])
    )
    return names[mocks:]


@dataclass
class _Table:
    names: Sequence[str]
    indirect: Sequence[str]
    rows: list[Param]


def expand(test: Case) -> list[Case]:
    marked = [_table(*mark.args) for mark in test.marks if mark.name == "parametrize"]
    given = [name for table in marked for name in table.names]
    direct = [name for table in marked for name in table.names if name not in table.indirect]
    test = replace(test, values=dict.fromkeys(direct))
    needed = test.needed_names()
    for name in given:
        if name not in needed:
            raise UsageError(f"`parametrize` names `{name}`, so the test needs that as a required parameter.")
        if given.count(name) > 1:
            raise UsageError(f"`parametrize` names `{name}` twice.")
    tables = []
    for name in needed:
        fixture = next((each for each in test.active_fixtures(name) if each.params is not None), None)
        if fixture and name not in given:
            tables.append(_table(name, fixture.params or [], True, fixture.ids))
    tables += marked
    if not tables:
        return [test]
    return [_case(test, tables, rows) for rows in itertools.product(*(table.rows for table in tables))]


def _case(test: Case, tables: list[_Table], rows: Sequence[Param]) -> Case:
    label = "-".join(str(row.id) for row in rows)
    titles = [*test.titles[:-1], f"{test.name}[{label}]"]
    case = replace(test, titles=titles, marks=list(test.marks), values={}, params={})
    for table, row in zip(tables, rows, strict=True):
        case.marks += row.marks
        for name, value in zip(table.names, row.values, strict=True):
            target = case.params if name in table.indirect else case.values
            target[name] = value
    return case


def _table(
    argnames: str | Sequence[str], argvalues: Iterable[Any], indirect: bool | Sequence[str], ids: Ids
) -> _Table:
    names = argnames
    if isinstance(argnames, str):
        names = [name.strip() for name in argnames.split(",") if name.strip()]
    is_single = isinstance(argnames, str) and "," not in argnames
    rows = [each if isinstance(each, Param) else Param([each] if is_single else each) for each in argvalues]
    for row in rows:
        if not isinstance(row.values, Sized) or len(row.values) != len(names):
            raise UsageError(f"`parametrize` needs one value for each of {names!r}, but got {row.values!r}.")
    rows = [replace(row, id=label) for row, label in zip(rows, _labels(names, rows, ids), strict=True)]
    if not rows:
        rows = [Param([None] * len(names), [Mark("skip", ("the list of parameters is empty",))], "NOTSET")]
    return _Table(names, names if indirect is True else indirect or [], rows)


def _labels(names: Sequence[str], rows: list[Param], ids: Ids) -> list[str]:
    if isinstance(ids, Sized) and len(ids) not in (0, len(rows)):
        raise UsageError(f"`ids` has the length {len(ids)}, but the number of cases is {len(rows)}.")
    listed = iter(ids if isinstance(ids, Iterable) else ())
    labels = []
    for index, row in enumerate(rows):
        from_list = next(listed, None)
        chosen = from_list if row.id is None else row.id
        if chosen is not None:
            labels.append(_label(chosen, str(index)))
            continue
        parts = []
        for name, value in zip(names, row.values, strict=True):
            default = _label(value, f"{name}{index}")
            custom = ids(value) if callable(ids) else None
            parts.append(default if custom is None else _label(custom, default))
        labels.append("-".join(parts))
    return _numbered(labels)


def _label(value: object, fallback: str) -> str:
    if isinstance(value, re.Pattern):
        value = value.pattern
    if isinstance(value, bytes):
        value = value.decode("latin-1")
    if isinstance(value, str):
        return value.encode("unicode_escape").decode()
    if value is None or isinstance(value, int | float | complex | enum.Enum):
        return str(value)
    return str(getattr(value, "__name__", fallback))


def _numbered(labels: list[str]) -> list[str]:
    """Appends a number to each label that occurs more than once."""
    counters = {label: itertools.count() for label, times in Counter(labels).items() if times > 1}
    numbered = []
    for label in labels:
        separator = "_" if label[-1:].isdigit() else ""
        numbered.append(f"{label}{separator}{next(counters[label])}" if label in counters else label)
    return numbered
