"""Dotted version vectors (Preguiça et al., 2010)."""

from dataclasses import dataclass, field

# For each coordinator, how many of its puts to one key are known. Clients get it as their context.
VersionVector = dict[str, int]


@dataclass(frozen=True, order=True)
class Sibling:
    """A value and its dot, which identifies the put: the coordinator and its count of puts to this key."""

    node: str
    count: int
    value: str


@dataclass(frozen=True)
class Copy:
    """A replica's state for one key. If `seen` covers a dot that no sibling has, that value was replaced.

    A copy without siblings is a tombstone. Siblings are sorted, so that `==` compares copies.
    """

    seen: VersionVector = field(default_factory=dict)
    siblings: list[Sibling] = field(default_factory=list)

    @property
    def values(self) -> list[str]:
        return [sibling.value for sibling in self.siblings]

    @property
    def version(self) -> str:
        """The same string for equal copies. A delete may change only the siblings, or only the vector."""
        return repr((sorted(self.seen.items()), [(each.node, each.count) for each in self.siblings]))

    def covers(self, sibling: Sibling) -> bool:
        return sibling.count <= self.seen.get(sibling.node, 0)

    def merge(self, other: "Copy") -> "Copy":
        """Combines two copies. It is commutative, associative and idempotent."""
        seen = self.seen | {node: max(count, self.seen.get(node, 0)) for node, count in other.seen.items()}
        kept = [each for each in self.siblings if each in other.siblings or not other.covers(each)]
        added = [each for each in other.siblings if not self.covers(each)]
        return Copy(seen, sorted(kept + added))

    def discard(self, context: VersionVector) -> "Copy":
        """Removes the siblings that `context` covers, and records it so that they cannot arrive later."""
        return self.merge(Copy(seen=context))

    def add_sibling(self, node: str, value: str) -> "Copy":
        """Adds a value with the next dot of `node`."""
        count = self.seen.get(node, 0) + 1
        return Copy(self.seen | {node: count}, sorted([*self.siblings, Sibling(node, count, value)]))
