from operation import Component, Operation, normalize, size_of


class Reader:
    """Reads the normal form of an operation piece by piece. Use it in stages 2 and 3."""

    def __init__(self, operation: Operation) -> None:
        self._rest = normalize(operation)[::-1]

    @property
    def next(self) -> Component | None:
        """The remainder of the current component, or `None` at the end."""
        return self._rest[-1] if self._rest else None

    def take(self, size: int | None = None) -> Component:
        """Takes the first `size` characters of the current component, or all of it."""
        part = self._rest.pop()
        if size is None or size_of(part) <= size:
            return part
        piece, rest = _split(part, size)
        self._rest.append(rest)
        return piece


def _split(part: Component, size: int) -> tuple[Component, Component]:
    if isinstance(part, int):
        return size, part - size
    if isinstance(part, str):
        return part[:size], part[size:]
    return {"delete": size}, {"delete": part["delete"] - size}
