from collections.abc import Callable

from compose import compose
from operation import Operation, apply, normalize
from server import Change, Submission
from transform import transform


class Client:
    """One user's replica: the last received revision, then the in-flight operation, then the buffer."""

    def __init__(self, *, id: str, text: str, revision: int, send: Callable[[Submission], None]) -> None:
        self.text = text
        self.revision = revision
        self._id = id
        self._send = send
        self._number = 0
        # Both are compared with None, because an empty list is an operation too.
        self._in_flight: Operation | None = None  # Sent, and not yet acknowledged.
        self._buffer: Operation | None = None  # Later edits, composed.

    def edit(self, operation: Operation) -> None:
        """Applies a local edit immediately, and sends or buffers it."""
        edit = normalize(operation)
        self.text = apply(self.text, edit)
        if self._in_flight is None:
            self._submit(edit)
        elif self._buffer is None:
            self._buffer = edit
        else:
            self._buffer = compose(self._buffer, edit)

    def receive(self, change: Change) -> Operation | None:
        """Handles a change from the server. Returns the operation that it applied, if any."""
        if change["revision"] != self.revision + 1:
            return None
        self.revision += 1
        if change["client"] != self._id:
            return self._apply_remote(change["operation"])
        self._acknowledge()
        return None

    def resend(self) -> None:
        """Resends the in-flight operation, transformed to the current revision."""
        if self._in_flight is None:
            return
        submission = Submission(
            client=self._id, number=self._number, revision=self.revision, operation=self._in_flight
        )
        self._send(submission)

    def _submit(self, operation: Operation) -> None:
        self._in_flight = operation
        self._number += 1
        self.resend()

    def _acknowledge(self) -> None:
        """Sends the buffer. The text already includes the acknowledged operation."""
        buffered = self._buffer
        self._in_flight = None
        self._buffer = None
        if buffered is not None:
            self._submit(buffered)

    def _apply_remote(self, remote: Operation) -> Operation:
        """Transforms a remote change against the in-flight operation and then the buffer, and vice versa."""
        if self._in_flight is not None:
            self._in_flight, remote = transform(self._in_flight, remote)
        if self._buffer is not None:
            self._buffer, remote = transform(self._buffer, remote)
        self.text = apply(self.text, remote)
        return remote
