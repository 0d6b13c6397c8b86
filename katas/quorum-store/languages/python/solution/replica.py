from api import Options, Request
from coordinator import Coordinator
from hints import Hints
from local_store import LocalStore
from lockstep import Env
from messages import Compare, Handoff, HandoffAck, Hint, Message, Read, Repair, Response, Write
from tree import Tree, TreeNode


class Replica:
    """One node of a leaderless key-value store."""

    def __init__(self, env: Env, options: Options) -> None:
        self._env = env
        self._options = options
        # For each peer, a tree of the keys that both replicate. Trees of all their keys would never match.
        self._trees = {peer: Tree() for peer in env.peers}
        self._store = LocalStore(env.storage, self._update_trees)
        self._hints = Hints(env.storage)
        self._coordinator = Coordinator(env, options, self._store)

    def start(self) -> None:
        self._store.load()
        self._hand_off()
        self._start_anti_entropy()

    def request(self, request: Request, request_id: int) -> None:
        self._coordinator.on_request(request, request_id)

    def receive(self, sender: str, message: Message) -> None:
        match message:
            case Write(request_id, key, copy):
                self._env.send(sender, Response(request_id, self._store.merge(key, copy)))
            case Read(request_id, key):
                self._env.send(sender, Response(request_id, self._store.get(key)))
            case Response(request_id, copy):
                self._coordinator.on_response(sender, request_id, copy)
            case Repair(key, copy):
                self._store.merge(key, copy)
            case Hint():
                self._hints.add(message)
            case Handoff(hint):
                self._store.merge(hint.key, hint.copy)
                self._env.send(sender, HandoffAck(hint))
            case HandoffAck(hint):
                self._hints.acknowledge(hint)
            case Compare(path, node):
                self._compare(sender, path, node)

    def timer(self, name: str) -> None:
        if name == "handoff":
            self._hand_off()
        elif name == "compare":
            self._start_anti_entropy()
        else:
            self._coordinator.on_timeout(int(name))

    def observe(self) -> dict[str, object]:
        hinted: dict[str, list[str]] = {}
        for hint in self._hints:
            hinted.setdefault(hint.key, []).append(hint.replica)
        return {"stored": self._store.values, "hinted": hinted}

    def _hand_off(self) -> None:
        if self._options.handoff_ms is None:
            return
        for hint in self._hints:
            self._env.send(hint.replica, Handoff(hint))
        self._env.set_timer("handoff", self._options.handoff_ms)

    def _update_trees(self, key: str, version: str) -> None:
        if self._options.compare_ms is None:
            return
        for replica in self._options.ring.get_n(key, self._options.n):
            if replica != self._env.id:
                self._trees[replica].set(key, version)

    def _start_anti_entropy(self) -> None:
        if self._options.compare_ms is None:
            return
        for peer, tree in self._trees.items():
            self._env.send(peer, Compare([], tree.node([])))
        self._env.set_timer("compare", self._options.compare_ms)

    def _compare(self, peer: str, path: list[int], node: TreeNode) -> None:
        """One step of anti-entropy. The two nodes take turns to descend one level.

        The node that receives a leaf sends its copies of the keys that differ. The comparison that the
        other node starts covers the other direction.
        """
        tree = self._trees[peer]
        keys, paths = tree.compare(path, node)
        for child in paths:
            self._env.send(peer, Compare(child, tree.node(child)))
        for key in keys:
            self._env.send(peer, Repair(key, self._store.get(key)))
