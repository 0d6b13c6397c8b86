from collections.abc import Callable

from lockstep import Storage
from versions import Copy

PREFIX = "copy of "  # Keeps a client's key, such as "hints", from colliding with the other names on disk.


class LocalStore:
    """This node's copy of each key. A change is synced to disk before it can be read."""

    def __init__(self, storage: Storage, on_change: Callable[[str, str], None]) -> None:
        self.values: dict[str, list[str]] = {}
        self._copies: dict[str, Copy] = {}
        self._storage = storage
        self._on_change = on_change

    def load(self) -> None:
        for name in self._storage.keys():
            if name.startswith(PREFIX) and (copy := self._storage.get(name, Copy)):
                self._index(name.removeprefix(PREFIX), copy)

    def get(self, key: str) -> Copy:
        return self._copies.get(key) or Copy()

    def merge(self, key: str, copy: Copy) -> Copy:
        """Merges `copy` into this node's copy, syncs any change to disk and returns the result."""
        local = self.get(key)
        merged = local.merge(copy)
        if merged != local:
            self._storage.set(PREFIX + key, merged)
            self._storage.sync()
            self._index(key, merged)
        return merged

    def _index(self, key: str, copy: Copy) -> None:
        self._copies[key] = copy
        self.values[key] = copy.values
        self._on_change(key, copy.version)
