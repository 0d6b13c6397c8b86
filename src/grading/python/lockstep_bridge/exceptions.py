"""Describes an exception for the suite."""

import re
from pathlib import Path

from lockstep.errors import traceback_of

from .names import WORKSPACE, suite_name

_BASES = {SyntaxError: "SyntaxError", ValueError: "RangeError", TypeError: "TypeError"}
_WORDS = {"nan": "NaN", "inf": "Infinity", "None": "null"}
_NAME_OR_VALUE = re.compile(r"\b(?:[a-z]+(?:_[a-z]+)+|nan|inf|None)\b")


def describe_exception(error: BaseException) -> object:
    """The JSON data from which `toError` in `../exceptions.ts` makes an error."""
    chain = traceback_of(error)
    name = type(error).__name__
    text = chain[-1]["message"]
    if isinstance(error, SyntaxError) and (file := _file_of(error)):
        name = "SyntaxError"
        text = f"`{file.removeprefix(WORKSPACE)}` is not valid Python: {text}"
    suite_text = text
    if isinstance(error, ValueError | TypeError):
        # A suite may look for an option and its value here.
        suite_text = _NAME_OR_VALUE.sub(lambda word: _WORDS.get(word[0]) or suite_name(word[0]), text)
    return {
        "base": next((base for cls, base in _BASES.items() if isinstance(error, cls)), "Error"),
        "name": name,
        "text": text,
        "suiteText": suite_text,
        "traceback": chain,
        "details": error.__dict__.get("_details"),
    }


def _file_of(error: SyntaxError) -> str | None:
    """Python names no file if the error is a null byte."""
    with_null = (str(path) for path in Path(WORKSPACE).rglob("*.py") if b"\0" in path.read_bytes())
    return error.filename or next(with_null, None)
