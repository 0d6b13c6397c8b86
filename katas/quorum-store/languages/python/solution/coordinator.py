from dataclasses import dataclass, field
from functools import reduce

from api import TIMEOUT_MS, Answer, Delete, Get, Options, Put, Request
from local_store import LocalStore
from lockstep import Env
from messages import Hint, Read, Repair, Write
from versions import Copy


@dataclass
class Pending:
    """A request that this node coordinates. It is kept until its timeout, for read repair and hints."""

    key: str
    is_read: bool
    replicas: tuple[str, ...]
    responses: dict[str, Copy] = field(default_factory=dict)  # By replica, so a duplicate counts once.
    has_replied: bool = False

    def merged(self) -> Copy:
        return reduce(Copy.merge, self.responses.values())


class Coordinator:
    """Coordinates client requests. Each request has a timer, named after its ID."""

    def __init__(self, env: Env, options: Options, store: LocalStore) -> None:
        self._env = env
        self._options = options
        self._store = store
        self._pending: dict[int, Pending] = {}

    def on_request(self, request: Request, request_id: int) -> None:
        key = request.key
        replicas = self._options.ring.get_n(key, self._options.n)
        if self._env.id not in replicas:
            self._env.reply(request_id, Answer(ok=False))
            return
        message = (
            Read(request_id, key)
            if isinstance(request, Get)
            else Write(request_id, key, self._write(request))
        )
        for replica in replicas:
            if replica != self._env.id:
                self._env.send(replica, message)
        self._pending[request_id] = Pending(key, isinstance(request, Get), replicas)
        self._env.set_timer(str(request_id), TIMEOUT_MS)
        self.on_response(self._env.id, request_id, self._store.get(key))

    def on_response(self, replica: str, request_id: int, copy: Copy) -> None:
        """A replica has responded, and has `copy` on disk."""
        pending = self._pending.get(request_id)
        if pending is None:
            return
        pending.responses[replica] = copy
        quorum = self._options.r if pending.is_read else self._options.w
        if pending.has_replied or len(pending.responses) < quorum:
            return
        pending.has_replied = True
        if pending.is_read:
            merged = pending.merged()
            self._env.reply(request_id, Answer(ok=True, values=merged.values, context=merged.seen))
        else:
            self._env.reply(request_id, Answer(ok=True))

    def on_timeout(self, request_id: int) -> None:
        pending = self._pending.pop(request_id)
        if not pending.has_replied:
            self._env.reply(request_id, Answer(ok=False))
        if pending.is_read:
            self._read_repair(pending)
        elif self._options.handoff_ms is not None:
            self._send_hints(pending)

    def _write(self, request: Put | Delete) -> Copy:
        """Syncs the write before it is sent, or this node could reuse the dot after a crash."""
        copy = self._store.get(request.key).discard(request.context or {})
        if isinstance(request, Put):
            copy = copy.add_sibling(self._env.id, request.value)
        return self._store.merge(request.key, copy)

    def _read_repair(self, pending: Pending) -> None:
        merged = pending.merged()
        for replica, copy in pending.responses.items():
            if copy != merged:
                self._env.send(replica, Repair(pending.key, merged))

    def _send_hints(self, pending: Pending) -> None:
        missing = [replica for replica in pending.replicas if replica not in pending.responses]
        for replica in missing:
            self._env.send(
                self._fallback(pending.key), Hint(replica, pending.key, self._store.get(pending.key))
            )

    def _fallback(self, key: str) -> str:
        """The next node after the key's replicas. In a cluster that has none, this node keeps the hints."""
        n = self._options.n
        nodes = self._options.ring.get_n(key, n + 1)
        return nodes[n] if len(nodes) > n else self._env.id
