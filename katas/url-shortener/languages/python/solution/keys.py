import asyncio

from env import Store


class KeyService:
    """Reserves a block of keys with one atomic increment, and hands them out from memory.

    A crash wastes the rest of the block, which is harmless.
    """

    def __init__(self, store: Store, block: int) -> None:
        self._store = store
        self._block = block
        self._unused = range(0)
        self._lock = asyncio.Lock()

    async def next(self) -> int:
        # Concurrent callers wait here while the first of them reserves a block.
        async with self._lock:
            if not self._unused:
                end = await self._store.increment("keys", self._block)
                self._unused = range(end - self._block, end)
            key = self._unused[0]
            self._unused = self._unused[1:]
            return key
