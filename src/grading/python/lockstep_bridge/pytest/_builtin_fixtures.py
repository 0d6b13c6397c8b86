import inspect
import io
import os
import pkgutil
import sys
import tempfile
from collections.abc import Iterator, MutableMapping
from contextlib import ExitStack, contextmanager, redirect_stderr, redirect_stdout
from pathlib import Path
from typing import Any, AnyStr, Generic, NamedTuple

from ._fixtures import fixture

_ABSENT: Any = object()


class Captured(NamedTuple):
    out: str
    err: str


class CaptureFixture(Generic[AnyStr]):
    """The fixture `capsys`."""

    def __init__(self) -> None:
        self._out = io.StringIO()
        self._err = io.StringIO()
        self._console = sys.stdout

    def readouterr(self) -> Captured:
        """What has been printed since the last call."""
        captured = Captured(self._out.getvalue(), self._err.getvalue())
        for stream in (self._out, self._err):
            stream.seek(0)
            stream.truncate()
        return captured

    @contextmanager
    def disabled(self) -> Iterator[None]:
        with redirect_stdout(self._console), redirect_stderr(self._console):
            yield


class MonkeyPatch:
    """The fixture `monkeypatch`. Its changes are undone after the test."""

    def __init__(self) -> None:
        self._undo = ExitStack()

    @classmethod
    @contextmanager
    def context(cls) -> Iterator["MonkeyPatch"]:
        patch = cls()
        with patch._undo:
            yield patch

    def setattr(self, target: Any, name: Any, value: object = _ABSENT, raising: bool = True) -> None:
        """Takes an object, a name and a value, or a dotted path and a value."""
        if value is _ABSENT:
            value = name
            target, name = _resolve(target)
        self._patch_attribute(target, name, value, raising)

    def delattr(self, target: Any, name: str = _ABSENT, raising: bool = True) -> None:
        if name is _ABSENT:
            target, name = _resolve(target)
        self._patch_attribute(target, name, _ABSENT, raising)

    def setitem(self, dic: MutableMapping[Any, Any], name: object, value: object) -> None:
        self._undo.callback(_put_item, dic, name, dic.get(name, _ABSENT))
        _put_item(dic, name, value)

    def delitem(self, dic: MutableMapping[Any, Any], name: object, raising: bool = True) -> None:
        if raising and name not in dic:
            raise KeyError(name)
        self.setitem(dic, name, _ABSENT)

    def setenv(self, name: str, value: str) -> None:
        self.setitem(os.environ, name, str(value))

    def delenv(self, name: str, raising: bool = True) -> None:
        self.delitem(os.environ, name, raising)

    def chdir(self, path: str | Path) -> None:
        self._undo.callback(os.chdir, os.getcwd())
        os.chdir(path)

    def undo(self) -> None:
        self._undo.close()

    def _patch_attribute(self, target: object, name: str, value: object, raising: bool) -> None:
        before = getattr(target, name) if raising else getattr(target, name, _ABSENT)
        if inspect.isclass(target):
            # `getattr` would unwrap a static method, and find an inherited one.
            before = vars(target).get(name, _ABSENT)
        _put_attribute(target, name, value)
        self._undo.callback(_put_attribute, target, name, before)


def _resolve(path: str) -> tuple[object, str]:
    owner, _, name = path.rpartition(".")
    return pkgutil.resolve_name(owner), name


def _put_attribute(target: object, name: str, value: object) -> None:
    if value is not _ABSENT:
        setattr(target, name, value)
    elif hasattr(target, name):
        delattr(target, name)


def _put_item(mapping: MutableMapping[Any, Any], key: object, value: object) -> None:
    if value is _ABSENT:
        mapping.pop(key, None)
    else:
        mapping[key] = value


@fixture
def capsys() -> Iterator[CaptureFixture[str]]:
    capture = CaptureFixture[str]()
    with redirect_stdout(capture._out), redirect_stderr(capture._err):
        yield capture
    unread = capture.readouterr()
    print(unread.out + unread.err, end="")


@fixture
def monkeypatch() -> Iterator[MonkeyPatch]:
    with MonkeyPatch.context() as patch:
        yield patch


@fixture
def tmp_path() -> Path:
    # The file system is in memory, and ends with the run.
    return Path(tempfile.mkdtemp())
