"""Describes an exception for the suite."""

import re
import traceback

from .names import WORKSPACE, suite_name

_BASES = {SyntaxError: "SyntaxError", ValueError: "RangeError", TypeError: "TypeError"}
_WORDS = {"nan": "NaN", "inf": "Infinity", "None": "null"}


def describe_exception(error: BaseException) -> object:
    """The JSON data from which `toError` in `../exceptions.ts` makes an error."""
    places = [(frame.f_code.co_filename, line) for frame, line in traceback.walk_tb(error.__traceback__)]
    name, message = type(error).__name__, str(error)
    if isinstance(error, SyntaxError):
        places.append((error.filename or "", error.lineno or 1))
        file = (error.filename or "").removeprefix(WORKSPACE)
        name, message = "SyntaxError", f"`{file}` is not valid Python: {error.msg}"
    elif isinstance(error, NameError | AttributeError | ImportError):
        # Only the formatted message has Python's “Did you mean”.
        message = traceback.format_exception_only(error)[0].strip().partition(": ")[2]
    elif isinstance(error, ValueError | TypeError):
        # A suite may look for an option and its value here. The failure shows Python's spelling again.
        message = re.sub(
            r"\b(?:[a-z]+(?:_[a-z]+)+|nan|inf|None)\b",
            lambda word: _WORDS.get(word[0]) or suite_name(word[0]),
            message,
        )
    frames = "".join(
        f"\n    at {file[1:]}:{line}:1" for file, line in places[::-1] if file.startswith(WORKSPACE)
    )
    base = next((base for cls, base in _BASES.items() if isinstance(error, cls)), "Error")
    return [base, name, message or name, frames, error.__dict__.get("_details")]
