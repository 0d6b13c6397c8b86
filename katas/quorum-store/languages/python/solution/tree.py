from collections.abc import Callable

from hashing import hash32

# An inner node has the hash of each child, by its index as text. A leaf has the version of each key.
TreeNode = dict[str, int | str]

DEPTH = 4  # Four levels of 16 children: 65,536 leaves, with 15 keys each for a million keys.
BITS_PER_LEVEL = 4
FANOUT = 2**BITS_PER_LEVEL


class Tree:
    """A Merkle tree over keys and their versions. Only the nodes that lead to a key exist.

    A child's hash is the XOR of the hashes of all entries below it, so one entry can be replaced without
    reading the others.
    """

    def __init__(self) -> None:
        self._inner: dict[tuple[int, ...], dict[int, int]] = {}
        self._leaves: dict[tuple[int, ...], dict[str, str]] = {}

    def set(self, key: str, version: str) -> None:
        """Adds a key, or changes its version."""
        path = _path_of(key)
        leaf = self._leaves.setdefault(path, {})
        delta = _hash_of(key, version) ^ (_hash_of(key, leaf[key]) if key in leaf else 0)
        leaf[key] = version
        for depth, child in enumerate(path):
            hashes = self._inner.setdefault(path[:depth], {})
            hashes[child] = hashes.get(child, 0) ^ delta

    def node(self, path: list[int]) -> TreeNode:
        """The node at `path`; `[]` is the root."""
        if len(path) == DEPTH:
            return dict(self._leaves.get(tuple(path), {}))
        return {str(child): value for child, value in self._inner.get(tuple(path), {}).items()}

    def compare(self, path: list[int], theirs: TreeNode) -> tuple[list[str], list[list[int]]]:
        """Compares one node with another tree's. Returns the keys that differ, and the paths to try next."""
        ours = self.node(path)
        names = sorted(name for name in ours | theirs if ours.get(name) != theirs.get(name))
        if len(path) == DEPTH:
            return names, []
        return [], [[*path, int(name)] for name in names]


def difference(tree: Tree, ask: Callable[[list[int]], TreeNode]) -> list[str]:
    """The keys that differ between `tree` and a remote tree, whose `node` method `ask` calls."""
    found: list[str] = []
    unvisited: list[list[int]] = [[]]
    while unvisited:
        path = unvisited.pop()
        keys, paths = tree.compare(path, ask(path))
        found += keys
        unvisited += paths
    return found


def _path_of(key: str) -> tuple[int, ...]:
    """The path depends only on the key, so it is the same in every tree."""
    bits = hash32(key)
    return tuple((bits >> (level * BITS_PER_LEVEL)) % FANOUT for level in range(DEPTH))


def _hash_of(key: str, version: str) -> int:
    """The key's length marks where it ends, so that ("ab", "c") and ("a", "bc") differ."""
    return hash32(f"{len(key)}:{key}{version}")
