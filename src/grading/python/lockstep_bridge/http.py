"""Converts requests and responses. The other side is `../http.ts`."""

from collections.abc import Awaitable, Callable
from typing import Any

from lockstep.web import Request, Response


class Upload:
    """The chunks of a body, each read from the suite's stream only when it is needed."""

    def __init__(self, read: Callable[[], Awaitable[str | None]], text: str | None) -> None:
        self._read = read
        self.text = text
        """The whole body, for the stepper. Known only while steps are recorded, and not for a stream."""

    def __aiter__(self) -> "Upload":
        return self

    async def __anext__(self) -> bytes:
        try:
            chunk = await self._read()
        except Exception as error:
            raise ConnectionError(str(error)) from None
        if chunk is None:
            raise StopAsyncIteration
        return chunk.encode("latin-1")


def decode_request(content: list[Any]) -> Request:
    method, url, headers, read, text = content
    return Request(method, url, dict(headers), Upload(read, text) if read else b"")


def encode_response(response: Response) -> list[object]:
    # The learner may have assigned to its attributes since it was validated.
    valid = Response(response.status, response.headers, response.body)
    return [valid.status, list(valid.headers.items()), valid.body.decode("latin-1")]
