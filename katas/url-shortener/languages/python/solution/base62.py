DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"


def encode(number: int) -> str:
    """Encodes an integer from 0 to 2**53 - 1 in base 62. Raises a ValueError for other numbers."""
    if not isinstance(number, int) or not 0 <= number < 2**53:
        raise ValueError(f"expected an integer from 0 to 2**53 - 1, not {number}")
    rest, last = divmod(number, 62)
    return (encode(rest) if rest else "") + DIGITS[last]


def decode(text: str) -> int:
    """The inverse of `encode`. Raises a ValueError for a string that `encode` never returns."""
    number = 0
    for digit in text:
        number = number * 62 + DIGITS.find(digit)
    # Invalid characters, leading zeros and numbers that are too large all fail the round trip.
    if encode(number) != text:
        raise ValueError(f"{text!r} is not a valid base 62 number")
    return number
