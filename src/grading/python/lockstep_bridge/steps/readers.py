"""Reads one value, as text or as its entries. `classes.py` explains how it avoids the learner's code."""

import array
import asyncio
import enum
import gc
import json
from collections import ChainMap, OrderedDict, UserDict, UserList, deque
from collections.abc import Callable, Iterable
from decimal import Decimal
from fractions import Fraction
from functools import lru_cache, partial
from itertools import count, islice, repeat
from types import FunctionType, MethodType, NoneType, SimpleNamespace
from typing import Any, NamedTuple, cast

from lockstep.env import Env, Storage
from lockstep.web import Headers, Request, Response

from ..http import Upload
from ..values import SuiteBytes, SuiteData, SuiteFunction, SuiteValue
from .classes import Layout, is_learners, members_named, name_of

limits: dict[str, int] = {}
"""The recorder's `snapshotLimits`."""

_PRIMITIVES = frozenset(map(id, (str, int, float, bool, NoneType)))
_MAX_INLINE_ITEMS = 6
# Finding the order of an OrderedDict takes time in proportion to its size, at every step.
_MAX_ORDERED = 20_000


class Contents(NamedTuple):
    kind: str
    name: str
    fields: dict[str, Any]
    items: Iterable[tuple[Any, Any]] = ()
    """A map's keys are values. Those of other collections are text."""
    size: int = 0


class _Stored(NamedTuple):
    """A value in a node's storage. It has no identity, so it is shown as text."""

    json_text: str


Reader = Callable[[Any], str | Contents]

_readers: dict[int, tuple[Reader, type]] = {}
"""By the ID of the class, which is kept so that no other class can get that ID."""


def read(value: object) -> str | Contents:
    cls = type(value)
    known = _readers.get(id(cls))
    if known is None:
        known = _readers[id(cls)] = _text_reader(cls) or _object_reader(cls), cls
    return known[0](value)


def text_of(value: object, depth: int = 2) -> str:
    """A value on one line, much as `repr` would write it."""
    if issubclass(type(value), BaseException):
        return _exception_text(cast(BaseException, value))
    contents = "env" if type(value) is Env else read(value)
    if isinstance(contents, str):
        return contents
    kind, name, fields, items, size = contents
    inner = partial(text_of, depth=depth - 1)
    most = _MAX_INLINE_ITEMS if depth > 0 else 0
    if kind == "object":
        size = len(fields)
        parts = [f"{key}={inner(item)}" for key, item in islice(fields.items(), most)]
    elif kind == "map":
        parts = [f"{inner(key)}: {inner(item)}" for key, item in islice(items, most)]
    else:
        parts = [inner(item) for _, item in islice(items, most)]
    listed = ", ".join([*parts, "…"] if size > most else parts)
    if kind == "object" or (kind == "set" and size == 0):
        return f"{name}({listed})"
    if name == "tuple":
        return f"({listed},)" if size == 1 else f"({listed})"
    literal = f"[{listed}]" if kind == "array" else f"{{{listed}}}"
    return literal if name in ("list", "dict", "set") else f"{name}({literal})"


def _text_reader(cls: type) -> Reader | None:
    """For the values that are shown as text."""
    if issubclass(cls, enum.Enum):
        layout = Layout(cls)
        return lambda member: _enum_text(cls, layout.fields(member))
    if issubclass(cls, BaseException) and is_learners(cls):
        return partial(_read_exception, Layout(cls))
    base: Any
    for base in (bool, NoneType, float, complex, range, Decimal):
        if issubclass(cls, base):
            return cast(Reader, base.__repr__)
    for base, reader in _TEXT_READERS:
        if issubclass(cls, base):
            return reader
    return repr if cls is Fraction or cls is count else None


def _enum_text(cls: type, fields: dict[str, Any]) -> str:
    name = fields.get("_name_")
    if type(name) is str:
        return f"{name_of(cls)}.{name}"
    return f"{name_of(cls)}({text_of(fields.get('_value_'), 0)})"


def _string_text(base: Any, value: object) -> str:
    start = base.__getitem__(value, slice(limits["text"]))
    return repr(start) if len(start) == base.__len__(value) else f"{start!r}…"


def _int_text(value: int) -> str:
    bits = int.bit_length(value)
    return int.__repr__(value) if bits <= 3 * limits["text"] else f"<int of {bits} bits>"


def _exception_text(error: BaseException) -> str:
    """As in the last line of a traceback."""
    name = name_of(type(error))
    arguments = vars(BaseException)["args"].__get__(error)[:_MAX_INLINE_ITEMS]
    if len(arguments) == 1 and type(arguments[0]) is str and not issubclass(type(error), KeyError):
        shown = arguments[0][: limits["text"]]
        return f"{name}: {shown}" if shown == arguments[0] else f"{name}: {shown}…"
    parts = ["…" if issubclass(type(each), BaseException) else text_of(each, 0) for each in arguments]
    return f"{name}: {', '.join(parts)}" if parts else name


def _read_exception(layout: Layout, error: BaseException) -> Contents:
    """For an exception of the learner's class, which may give it fields at any time. Others are text."""
    fields = layout.fields(error)
    arguments = vars(BaseException)["args"].__get__(error)
    return Contents("object", name_of(type(error)), {**fields, "args": arguments})


def _read_future(future: "asyncio.Future[Any]") -> Contents:
    """Reading its result would mark an exception as retrieved."""
    state = "finished" if asyncio.Future.done(future) else "pending"
    fields = {"state": "cancelled" if asyncio.Future.cancelled(future) else state}
    return Contents("object", name_of(type(future)), fields)


@lru_cache
def _stored_text(stored: _Stored) -> str:
    return text_of(json.loads(stored.json_text), 3)


_TEXT_READERS: list[tuple[Any, Reader]] = [
    (str, partial(_string_text, str)),
    (bytes, partial(_string_text, bytes)),
    (int, _int_text),
    (BaseException, _exception_text),
    (type, lambda cls: f"<class {name_of(cls)}>"),
    (FunctionType, lambda function: f"<function {function.__name__.strip('<>')}>"),
    (MethodType, lambda method: text_of(method.__func__, 0)),
    (_Stored, _stored_text),
    (SuiteFunction, lambda _: "<function of the test>"),
]


def _object_reader(cls: type) -> Reader:
    name = "dict" if cls is SuiteData else name_of(cls)
    has_fields = is_learners(cls) or issubclass(
        cls, (SimpleNamespace, UserDict, UserList, ChainMap, Response)
    )
    fields: Callable[[object], dict[str, Any]] = Layout(cls).fields if has_fields else lambda _: {}
    if cls is tuple:
        return _read_tuple
    if issubclass(cls, asyncio.Future):
        return _read_future
    if cls is Env:
        return _read_env
    if cls is Request:
        return _read_request
    if cls is Headers:
        return _read_headers
    if cls is Storage:
        return _read_storage
    if issubclass(cls, tuple) and (names := _tuple_fields(cls)):
        return lambda value: Contents("object", name, dict(zip(names, tuple.__iter__(value), strict=False)))
    if issubclass(cls, dict):
        items: Any = _ordered_items if issubclass(cls, OrderedDict) else dict.items
        return lambda value: Contents("map", name, fields(value), items(value), dict.__len__(value))
    for base in (list, tuple, deque, bytearray, array.array, set, frozenset):
        if issubclass(cls, base):
            return partial(_read_collection, base, name, fields)
    if cls is SuiteBytes:
        return partial(_read_collection, cls, "bytearray", fields)
    if has_fields:
        return lambda value: Contents("object", name, fields(value))
    return lambda _: "<object of the test>" if issubclass(cls, SuiteValue) else f"<{name}>"


def _tuple_fields(cls: type) -> list[str]:
    """Empty unless it is a named tuple."""
    declared = next((each for each in members_named(cls, "_fields") if type(each) is tuple), ())
    return [name for name in declared if type(name) is str]


def _read_collection(base: Any, name: str, fields: Callable[[Any], Any], value: object) -> Contents:
    is_set = base is set or base is frozenset
    keys = repeat("") if is_set else map(str, count())
    items = zip(keys, base.__iter__(value), strict=False)
    return Contents("set" if is_set else "array", name, fields(value), items, base.__len__(value))


def _read_tuple(value: tuple[Any, ...]) -> str | Contents:
    """A short tuple of primitives cannot change, and reads best as text."""
    if len(value) > _MAX_INLINE_ITEMS or not all(id(type(item)) in _PRIMITIVES for item in value):
        return _read_collection(tuple, "tuple", lambda _: {}, value)
    listed = ", ".join(map(text_of, value))
    return f"({listed},)" if len(value) == 1 else f"({listed})"


def _ordered_items(value: Any) -> Iterable[tuple[Any, Any]]:
    """Its own iterator calls `__hash__`, and a dict's ignores `move_to_end`. The collector sees the order."""
    if dict.__len__(value) > _MAX_ORDERED:
        return
    remaining = dict(zip(map(id, dict.keys(value)), dict.items(value), strict=True))
    for referent in gc.get_referents(value):
        if id(referent) in remaining:
            yield remaining.pop(id(referent))


def _read_env(env: Env) -> Contents:
    return Contents("object", "Env", {"id": env.id, "peers": env.peers, "storage": env.storage})


def _read_request(request: Request) -> Contents:
    incoming = request._incoming
    whole = incoming.text if type(incoming) is Upload else None
    body = b"".join(request._received) if whole is None else whole.encode(errors="replace")
    body_name = "body so far" if incoming is not None and whole is None else "body"
    fields = {"method": request.method, "url": request.url, body_name: body, "headers": request.headers}
    return Contents("object", "Request", fields)


def _read_headers(headers: Headers) -> Contents:
    return Contents("map", "Headers", {}, headers._values.items(), len(headers._values))


def _read_storage(storage: Storage) -> Contents:
    keys = Storage.keys(storage)
    items = ((key, _Stored(storage._texts[storage._prefix + key])) for key in keys)
    return Contents("map", "Storage", {}, items, len(keys))
