"""The bridge's loop is always running, but a test may start its own, as with `asyncio.run`."""

import asyncio
from collections.abc import Iterator
from contextlib import contextmanager
from time import sleep

from ..pytest import MonkeyPatch
from ..pytest._outcomes import UsageError


class _Timer:
    """A selector for a system without sockets or threads, where only a timer can wake a task."""

    def select(self, timeout: float | None) -> None:
        if timeout is None:
            raise UsageError("This test would wait forever: every task is waiting, and no timer is set.")
        if timeout > 0:
            sleep(timeout)


class BlockingLoop(asyncio.BaseEventLoop):
    _selector = _Timer()

    def _process_events(self, events: None) -> None:
        """There is no I/O."""

    def _write_to_self(self) -> None:
        """There is no other thread to wake."""


@contextmanager
def as_current_loop(loop: BlockingLoop) -> Iterator[None]:
    """Inside the block no loop is running, and every new loop blocks."""
    outer = asyncio._get_running_loop()
    asyncio._set_running_loop(None)
    asyncio.set_event_loop(loop)
    try:
        with MonkeyPatch.context() as patch:
            patch.setattr(asyncio, "new_event_loop", BlockingLoop)
            patch.setattr(asyncio.events, "new_event_loop", BlockingLoop)
            yield
    finally:
        asyncio._set_running_loop(outer)
