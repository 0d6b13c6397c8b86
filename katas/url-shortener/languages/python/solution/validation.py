"""Validates what clients send. Each function raises an HttpError for invalid input."""

import json
import re
from typing import NoReturn

from lockstep.urls import parse_url
from lockstep.web import Request
from responses import HttpError

MAX_BODY_BYTES = 4096
MAX_URL_LENGTH = 2048
# The URL goes into a header unchanged, so it must be printable ASCII without spaces.
URL_PATTERN = re.compile(r"https?://[!-~]+", re.ASCII | re.IGNORECASE)
ALIAS_PATTERN = re.compile(r"[A-Za-z0-9_-]{3,32}")
RESERVED_ALIASES = {"api", "admin", "assets", "health", "help", "login"}


async def read_fields(request: Request) -> dict[str, object]:
    """Parses a request's body as a JSON object."""
    media_type, _, _ = request.headers.get("Content-Type", "").partition(";")
    if media_type.strip().lower() != "application/json":
        raise HttpError(415, "not-json", "The Content-Type must be application/json.")
    try:
        fields = json.loads(await _read_body(request), parse_constant=_reject_constant)
    except ConnectionError:
        raise HttpError(400, "bad-json", "The upload was interrupted.") from None
    except (ValueError, RecursionError):
        raise HttpError(400, "bad-json", "The body is not valid JSON.") from None
    if not isinstance(fields, dict):
        raise HttpError(400, "bad-json", "The body must be a JSON object.")
    return fields


async def _read_body(request: Request) -> bytes:
    """Stops at the size limit, because the body may be endless."""
    body = b""
    async for chunk in request.stream():
        body += chunk
        if len(body) > MAX_BODY_BYTES:
            raise HttpError(413, "too-large", f"The body is limited to {MAX_BODY_BYTES} bytes.")
    return body


def _reject_constant(name: str) -> NoReturn:
    """`json.loads` accepts NaN and Infinity by default."""
    raise ValueError(f"{name} is not JSON")


def validate_url(value: object, base_url: str) -> str:
    if not isinstance(value, str) or len(value) > MAX_URL_LENGTH or not URL_PATTERN.fullmatch(value):
        raise HttpError(422, "invalid-url", "Use an http or https URL of at most 2,048 ASCII characters.")
    try:
        url = parse_url(value)
    except ValueError:
        raise HttpError(422, "invalid-url", "This is not a valid URL.") from None
    if url.username or url.password:
        raise HttpError(422, "invalid-url", "A URL must not contain credentials.")
    if url.hostname.removesuffix(".") == parse_url(base_url).hostname.removesuffix("."):
        raise HttpError(422, "loop", "This URL points to a short link.")
    return value


def validate_alias(value: object) -> str | None:
    if value is None:
        return None
    if not isinstance(value, str) or not ALIAS_PATTERN.fullmatch(value):
        raise HttpError(
            422, "invalid-alias", "An alias has 3 to 32 letters, digits, hyphens and underscores."
        )
    if value.lower() in RESERVED_ALIASES:
        raise HttpError(422, "invalid-alias", f"{value} is reserved.")
    return value


def validate_expiry(value: object, now: int) -> int | None:
    if value is None:
        return None
    if not isinstance(value, int) or value <= now:
        raise HttpError(422, "invalid-expiry", "expiresAt must be a future time, in whole ms since 1970.")
    return value


def validate_redirect(value: object) -> int:
    if value is None:
        return 302
    if not isinstance(value, int) or value not in (301, 302, 307, 308):
        raise HttpError(422, "invalid-redirect", "redirect must be 301, 302, 307 or 308.")
    return value
