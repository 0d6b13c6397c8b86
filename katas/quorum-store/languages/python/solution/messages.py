"""The messages between nodes. `id` is the client's request ID."""

from dataclasses import dataclass
from typing import ClassVar

from tree import TreeNode
from versions import Copy


@dataclass(frozen=True)
class Write:
    type: ClassVar[str] = "write"
    id: int
    key: str
    copy: Copy


@dataclass(frozen=True)
class Read:
    type: ClassVar[str] = "read"
    id: int
    key: str


@dataclass(frozen=True)
class Response:
    """The response to Write and Read: what the replica now has on disk."""

    type: ClassVar[str] = "response"
    id: int
    copy: Copy


@dataclass(frozen=True)
class Repair:
    type: ClassVar[str] = "repair"
    key: str
    copy: Copy


@dataclass(frozen=True)
class Hint:
    """A write that `replica` has missed, on its way to the fallback node."""

    type: ClassVar[str] = "hint"
    replica: str
    key: str
    copy: Copy


@dataclass(frozen=True)
class Handoff:
    type: ClassVar[str] = "handoff"
    hint: Hint


@dataclass(frozen=True)
class HandoffAck:
    type: ClassVar[str] = "handoff-ack"
    hint: Hint


@dataclass(frozen=True)
class Compare:
    """One node of the sender's Merkle tree."""

    type: ClassVar[str] = "compare"
    path: list[int]
    node: TreeNode


Message = Write | Read | Response | Repair | Hint | Handoff | HandoffAck | Compare
