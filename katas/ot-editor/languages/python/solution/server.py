from collections.abc import Callable
from typing import TypedDict

from operation import Operation, apply, is_count, normalize
from transform import transform


class Submission(TypedDict):
    """An operation from a client, based on the text at `revision`."""

    client: str
    number: int  # The sequence number: 1, 2, 3 and so on.
    revision: int
    operation: Operation


class Change(TypedDict):
    """An accepted operation, which produced `revision`. It has the client and number of its submission."""

    revision: int
    client: str
    number: int
    operation: Operation


class Server:
    """Puts all operations in a total order, and transforms each against the changes that it missed."""

    def __init__(self, *, text: str = "", broadcast: Callable[[Change], None]) -> None:
        self.text = text
        self._broadcast = broadcast
        self._changes: list[Change] = []
        self._last_numbers: dict[str, int] = {}  # The last accepted sequence number of each client.

    @property
    def revision(self) -> int:
        return len(self._changes)

    def receive(self, submission: Submission) -> None:
        client = submission["client"]
        number = submission["number"]
        if number <= self._last_numbers.get(client, 0):
            return
        operation = normalize(submission["operation"])
        for missed in self.changes_since(submission["revision"]):
            operation, _ = transform(operation, missed["operation"])
        # If the operation does not fit, this raises before anything has changed.
        self.text = apply(self.text, operation)
        self._last_numbers[client] = number
        change = Change(revision=self.revision + 1, client=client, number=number, operation=operation)
        self._changes.append(change)
        self._broadcast(change)

    def changes_since(self, revision: int) -> list[Change]:
        if not is_count(revision) or revision > self.revision:
            raise ValueError(f"there is no revision {revision}: the last is {self.revision}")
        return self._changes[revision:]
