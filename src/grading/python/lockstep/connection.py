"""Replaces the library's file of this name in the sandbox, where the engine calls the node directly."""

import json
from collections.abc import Callable
from typing import Any

from .codec import encode
from .errors import describe

Event = dict[str, Any]

_parse = json.JSONDecoder().raw_decode
_handle: Callable[[Event], str | None] | None = None
ask_host: Any = None


class QueryError(Exception):
    """One of the host's functions has failed."""


def run(handle: Callable[[Event], str | None]) -> None:
    global _handle
    _handle = handle


def query(name: str, **arguments: object) -> Any:
    answer = _parse(ask_host(encode({"query": name, "arguments": arguments})))[0]
    if answer.get("error") is not None:
        raise QueryError(answer["error"])
    return answer.get("result")


def receive(lines: str) -> str | None:
    """Handles events, of which only the last needs a reply."""
    reply = None
    try:
        if not _handle:
            raise RuntimeError("main.py must call lockstep.serve")
        for line in lines.split("\n")[:-1]:
            reply = _handle(_parse(line)[0])
    except BaseException as error:
        return json.dumps({"protocol": 1, "error": describe(error)})
    return reply
