import re

from env import Env
from links import Link, Links
from lockstep.web import Request, Response
from rate_limit import enforce_rate_limit
from responses import HttpError, error_response, gone, json_response, not_found
from validation import read_fields, validate_alias, validate_expiry, validate_redirect, validate_url

LINK_PATH = re.compile(r"(/api/links)?/([A-Za-z0-9_-]+)")
MAX_AGE_SECONDS = 86_400  # A browser may cache a permanent redirect for at most a day.


class App:
    """One instance of the URL shortener. `fetch` handles every request."""

    def __init__(self, env: Env) -> None:
        self._env = env
        self._links = Links(env)

    async def fetch(self, request: Request) -> Response:
        try:
            response = await self._route(request)
        except Exception as error:
            response = error_response(error)
        if request.method == "HEAD":
            response.body = b""
        return response

    async def _route(self, request: Request) -> Response:
        if request.path == "/api/links":
            require_method(request, "POST")
            return await self._create(request)
        match = LINK_PATH.fullmatch(request.path)
        if not match:
            raise not_found()
        api_prefix, code = match.groups()
        if not api_prefix:
            return await self._visit(request, code)
        require_method(request, "GET", "HEAD", "PATCH", "DELETE")
        if request.method == "PATCH":
            return await self._update(request, code)
        if request.method == "DELETE":
            return await self._delete(code)
        return await self._show(code, await self._links.read(code))

    async def _create(self, request: Request) -> Response:
        await enforce_rate_limit(self._env, request)
        fields = await read_fields(request)
        now = self._env.now()
        link = Link(
            url=validate_url(fields.get("url"), self._env.base_url),
            redirect=validate_redirect(fields.get("redirect")),
            created_at=now,
            expires_at=validate_expiry(fields.get("expiresAt"), now),
        )
        code = await self._links.create(link, validate_alias(fields.get("alias")))
        headers = {"Location": f"{self._env.base_url}/api/links/{code}"}
        return json_response(201, self._describe(code, link, clicks=0), headers)

    async def _update(self, request: Request, code: str) -> Response:
        fields = await read_fields(request)
        url = validate_url(fields.get("url"), self._env.base_url)
        return await self._show(code, await self._links.update(code, url=url))

    async def _delete(self, code: str) -> Response:
        await self._links.update(code, deleted=True)
        return Response(204, {"Cache-Control": "no-store"})

    async def _show(self, code: str, link: Link) -> Response:
        clicks = await self._links.clicks(code)
        return json_response(200, self._describe(code, link, clicks))

    async def _visit(self, request: Request, code: str) -> Response:
        link = await self._links.read_cached(code)
        try:
            # The rules or the base URL may have changed since the target was stored.
            validate_url(link.url, self._env.base_url)
        except HttpError:
            raise gone() from None
        if link.redirect not in (307, 308):
            require_method(request, "GET", "HEAD")
        headers = {"Location": link.url, "Cache-Control": cache_control(link, self._env.now())}
        if request.method == "GET":
            await self._links.count_click(code)
        return Response(link.redirect, headers)

    def _describe(self, code: str, link: Link, clicks: int) -> dict[str, object]:
        return {
            "code": code,
            "shortUrl": f"{self._env.base_url}/{code}",
            "url": link.url,
            "redirect": link.redirect,
            "createdAt": link.created_at,
            "expiresAt": link.expires_at,
            "clicks": clicks,
        }


def require_method(request: Request, *allowed: str) -> None:
    if request.method not in allowed:
        allow = ", ".join(allowed)
        raise HttpError(405, "method-not-allowed", f"Allowed methods: {allow}.", {"Allow": allow})


def cache_control(link: Link, now: int) -> str:
    """A redirect's Cache-Control header. Without a max-age, a browser may cache a permanent one forever."""
    if link.redirect in (302, 307):
        return "no-store"
    seconds = MAX_AGE_SECONDS
    if link.expires_at is not None:
        seconds = min(seconds, max(0, link.expires_at - now) // 1000)
    return f"public, max-age={seconds}"
