import asyncio
from collections import OrderedDict
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Generic, TypeVar

from env import CacheOptions

T = TypeVar("T")


@dataclass(frozen=True)
class Lookup(Generic[T]):
    """One read of the store, finished or still in flight. Unlike a coroutine, a task can be shared."""

    started_at: int
    task: asyncio.Task[T]


class Cache(Generic[T]):
    """An LRU cache with a TTL and single-flight loading. A load that raises an exception is not cached."""

    def __init__(
        self, options: CacheOptions, now: Callable[[], int], load: Callable[[str], Awaitable[T]]
    ) -> None:
        self._options = options
        self._now = now
        self._load = load
        self._cached: OrderedDict[str, Lookup[T]] = OrderedDict()  # Least recently used first.
        self._in_flight: dict[str, Lookup[T]] = {}  # Kept apart, so that an unknown key evicts nothing.

    async def get(self, key: str) -> T:
        lookup = self._cached.get(key) or self._in_flight.get(key)
        # The TTL counts from the start of the lookup, because the store may have read the value then.
        if lookup is None or self._now() - lookup.started_at >= self._options.ttl_ms:
            self.invalidate(key)
            lookup = Lookup(self._now(), asyncio.create_task(self._look_up(key)))
            self._in_flight[key] = lookup
        elif key in self._cached:
            self._cached.move_to_end(key)
        # Without the shield, one cancelled request would cancel the lookup for all.
        return await asyncio.shield(lookup.task)

    def invalidate(self, key: str) -> None:
        """Later callers get no value whose lookup has already started."""
        self._cached.pop(key, None)
        self._in_flight.pop(key, None)

    async def _look_up(self, key: str) -> T:
        try:
            value = await self._load(key)
        finally:
            lookup = self._finish(key)
        if lookup is not None:
            self._cached[key] = lookup
            if len(self._cached) > self._options.entries:
                self._cached.popitem(last=False)
        return value

    def _finish(self, key: str) -> Lookup[T] | None:
        """Removes and returns the running task's lookup, unless it has been invalidated."""
        lookup = self._in_flight.get(key)
        if lookup is None or lookup.task is not asyncio.current_task():
            return None
        return self._in_flight.pop(key)
