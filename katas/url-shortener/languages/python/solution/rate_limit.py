import math

from env import Env
from lockstep.web import Request
from responses import HttpError, guarded


async def enforce_rate_limit(env: Env, request: Request) -> None:
    """Counts a request in a fixed window that all instances share. Raises a 429."""
    if env.limit is None:
        return
    # Our proxy appends the last entry. Earlier entries can be forged.
    client = request.headers.get("X-Forwarded-For", "").split(",")[-1].strip()
    window, elapsed_ms = divmod(env.now(), env.limit.window_ms)
    remaining_ms = env.limit.window_ms - elapsed_ms
    count = await guarded(env.store.increment(f"requests:{window}:{client}", ttl_ms=remaining_ms))
    if count > env.limit.requests:
        seconds = math.ceil(remaining_ms / 1000)
        raise HttpError(429, "too-many-requests", f"Try again in {seconds} s.", {"Retry-After": str(seconds)})
