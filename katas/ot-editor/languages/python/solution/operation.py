import re
from typing import TypedDict, TypeGuard


class Delete(TypedDict):
    delete: int


Component = int | str | Delete
"""Retain n characters, insert a string, or delete n characters, as in `{"delete": 3}`."""

Operation = list[Component]
"""An edit that spans the whole text, from start to end."""


_SURROGATE = re.compile(r"[\ud800-\udfff]")


def apply(text: str, operation: Operation) -> str:
    """Returns the text after the operation."""
    parts = normalize(operation)
    require_length(length_before(parts), len(text))
    pieces = []
    at = 0
    for part in parts:
        if isinstance(part, str):
            pieces.append(part)
        elif isinstance(part, int):
            pieces.append(text[at : at + part])
            at += part
        else:
            at += part["delete"]
    return "".join(pieces)


def normalize(operation: Operation) -> Operation:
    """Returns the normal form. Also validates the components, because operations arrive over the network."""
    result = Builder()
    for index, part in enumerate(operation):
        if is_count(part):
            result.retain(part)
        elif isinstance(part, str) and not _SURROGATE.search(part):
            result.insert(part)
        elif isinstance(part, dict) and is_count(part.get("delete")):
            result.delete(part["delete"])
        else:
            raise TypeError(f"component {index} is not valid: {part!r}")
    return result.finish()


def is_count(value: object) -> TypeGuard[int]:
    """Whether it is a non-negative integer. `isinstance` would also accept `True`."""
    return type(value) is int and value >= 0


def require_length(needed: int, given: int) -> None:
    if needed != given:
        raise ValueError(f"the operation is for a text of length {needed}, not {given}")


def length_before(operation: Operation) -> int:
    """The length of the text that the operation applies to."""
    return sum(size_of(part) for part in operation if not isinstance(part, str))


def length_after(operation: Operation) -> int:
    """The length of the resulting text."""
    return sum(size_of(part) for part in operation if not isinstance(part, dict))


def size_of(component: Component) -> int:
    """How many characters a component retains, inserts or deletes."""
    if isinstance(component, int):
        return component
    return len(component) if isinstance(component, str) else component["delete"]


class Builder:
    """Builds an operation in normal form: between two retains, at most one insert and then one delete."""

    def __init__(self) -> None:
        self._done: Operation = []
        self._retained = 0
        self._inserted = ""
        self._deleted = 0

    def retain(self, count: int) -> None:
        if count > 0 and (self._inserted or self._deleted):
            self._flush()
        self._retained += count

    def insert(self, text: str) -> None:
        self._inserted += text

    def delete(self, count: int) -> None:
        self._deleted += count

    def add(self, component: Component) -> None:
        if isinstance(component, int):
            self.retain(component)
        elif isinstance(component, str):
            self.insert(component)
        else:
            self.delete(component["delete"])

    def finish(self) -> Operation:
        self._flush()
        return self._done

    def _flush(self) -> None:
        if self._retained:
            self._done.append(self._retained)
        if self._inserted:
            self._done.append(self._inserted)
        if self._deleted:
            self._done.append({"delete": self._deleted})
        self._retained = 0
        self._inserted = ""
        self._deleted = 0
