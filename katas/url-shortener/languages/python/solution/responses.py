import json
import logging
from collections.abc import Awaitable
from typing import TypeVar

from lockstep.web import Response

T = TypeVar("T")
logger = logging.getLogger(__name__)


class HttpError(Exception):
    """An error response. Any handler can raise it, and the app sends it."""

    def __init__(self, status: int, error: str, message: str, headers: dict[str, str] | None = None) -> None:
        super().__init__(message)
        self.status = status
        self.error = error  # The machine-readable name, such as "not-found".
        self.headers = headers


def not_found() -> HttpError:
    return HttpError(404, "not-found", "There is nothing at this address.")


def gone() -> HttpError:
    return HttpError(410, "gone", "This link is no longer available.")


async def guarded(call: Awaitable[T]) -> T:
    """Awaits a call to a dependency, and raises a 503 if it fails. Later, it would look like a bug."""
    try:
        return await call
    except Exception as error:
        logger.error("A dependency failed: %r", error)
        raise HttpError(503, "unavailable", "The service is unavailable. Try again later.") from error


def json_response(status: int, body: object, headers: dict[str, str] | None = None) -> Response:
    """An uncacheable JSON response. Even a 404 is cacheable by default."""
    response = Response(status, headers, json.dumps(body))
    response.headers["Content-Type"] = "application/json"
    response.headers["Cache-Control"] = "no-store"
    return response


def error_response(error: Exception) -> Response:
    """The response to a failed request. Any exception other than an HttpError is a bug, so it is logged."""
    if isinstance(error, HttpError):
        return json_response(error.status, {"error": error.error, "message": str(error)}, error.headers)
    logger.error("A request failed", exc_info=error)
    return json_response(500, {"error": "internal", "message": "The request could not be handled."})
