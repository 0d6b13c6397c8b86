from collections.abc import Iterator
from dataclasses import replace

from lockstep import Storage
from messages import Hint


class Hints:
    """The writes that this node keeps for unreachable replicas, merged into one hint per replica and key."""

    def __init__(self, storage: Storage) -> None:
        self._storage = storage
        self._hints = {(hint.replica, hint.key): hint for hint in storage.get("hints", list[Hint]) or []}

    def __iter__(self) -> Iterator[Hint]:
        return iter(self._hints.values())

    def add(self, hint: Hint) -> None:
        if existing := self._hints.get((hint.replica, hint.key)):
            hint = replace(hint, copy=existing.copy.merge(hint.copy))
        self._hints[hint.replica, hint.key] = hint
        self._persist()

    def acknowledge(self, hint: Hint) -> None:
        """Deletes an acknowledged hint, unless a newer write has been merged into it since."""
        if self._hints.get((hint.replica, hint.key)) == hint:
            del self._hints[hint.replica, hint.key]
            self._persist()

    def _persist(self) -> None:
        self._storage.set("hints", list(self))
        self._storage.sync()
