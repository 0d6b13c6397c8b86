from dataclasses import asdict, dataclass, replace
from typing import Any

from base62 import encode
from cache import Cache
from env import Env
from responses import HttpError, gone, guarded, not_found

MAX_CODE_ATTEMPTS = 10
CODE_LENGTH = 7


@dataclass(frozen=True)
class Link:
    """A stored link. A deleted link stays as a tombstone, so that its code is never reused."""

    url: str
    redirect: int
    created_at: int
    expires_at: int | None
    deleted: bool = False


class Links:
    """Operations on links, which are safe when several instances run them concurrently."""

    def __init__(self, env: Env) -> None:
        self._env = env
        self._store = env.store
        self._cache = Cache(env.cache, env.now, self._load) if env.cache else None

    async def create(self, link: Link, alias: str | None) -> str:
        """Stores a new link, and returns its code. Raises a 409 or 503."""
        if alias is not None:
            if await self._insert(alias, link):
                return alias
            raise HttpError(409, "taken", f"{alias} is taken.")
        for _ in range(MAX_CODE_ATTEMPTS):
            code = encode(await self._next_number()).zfill(CODE_LENGTH)
            if await self._insert(code, link):
                return code
        raise HttpError(503, "exhausted", "No free code was found.")

    async def read(self, code: str) -> Link:
        """The active link with this code. Raises a 404 or 410."""
        return self._require_active(await self._load(code))

    async def read_cached(self, code: str) -> Link:
        """Like `read`, but from the cache if possible, so the result may be stale."""
        if self._cache is None:
            return await self.read(code)
        return self._require_active(await self._cache.get(code))

    async def update(self, code: str, **changes: Any) -> Link:
        """Updates an active link with optimistic concurrency control. Raises a 404 or 410."""
        while True:
            link = await self.read(code)
            changed = replace(link, **changes)
            write = self._store.compare_and_set(f"link:{code}", asdict(link), asdict(changed))
            is_written = await guarded(write)
            self._invalidate(code)
            if is_written:
                return changed
            # Another request wrote first. Read the link again, because it may have been deleted.

    async def count_click(self, code: str) -> None:
        await guarded(self._store.increment(f"clicks:{code}"))

    async def clicks(self, code: str) -> int:
        return await guarded(self._store.get(f"clicks:{code}")) or 0

    async def _next_number(self) -> int:
        if self._env.keys is not None:
            return await guarded(self._env.keys.next())
        return int(self._env.random() * 62**CODE_LENGTH)

    async def _insert(self, code: str, link: Link) -> bool:
        """Claims a code atomically. Between a separate check and write, another instance could take it."""
        is_inserted = await guarded(self._store.put_if_absent(f"link:{code}", asdict(link)))
        self._invalidate(code)
        return is_inserted

    async def _load(self, code: str) -> Link:
        fields = await guarded(self._store.get(f"link:{code}"))
        if fields is None:
            raise not_found()
        return Link(**fields)

    def _invalidate(self, code: str) -> None:
        if self._cache is not None:
            self._cache.invalidate(code)

    def _require_active(self, link: Link) -> Link:
        is_expired = link.expires_at is not None and self._env.now() >= link.expires_at
        if link.deleted or is_expired:
            raise gone()
        return link
