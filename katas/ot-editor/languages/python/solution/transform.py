from operation import Builder, Operation, is_count, length_before, normalize, require_length, size_of
from reader import Reader


def transform(a: Operation, b: Operation) -> tuple[Operation, Operation]:
    """Transforms two concurrent operations so that either order gives the same text. `a` wins ties."""
    read_a = Reader(a)
    read_b = Reader(b)
    require_length(length_before(a), length_before(b))
    a2 = Builder()
    b2 = Builder()
    while True:
        next_a = read_a.next
        next_b = read_b.next
        # An insert stays on its own side, and the other side retains its text.
        if isinstance(next_a, str):
            a2.add(read_a.take())
            b2.retain(len(next_a))
        elif isinstance(next_b, str):
            b2.add(read_b.take())
            a2.retain(len(next_b))
        elif next_a is None or next_b is None:
            return a2.finish(), b2.finish()
        else:
            # Both cover original characters. If one side deletes them, the other has nothing left to do.
            size = min(size_of(next_a), size_of(next_b))
            part_a = read_a.take(size)
            part_b = read_b.take(size)
            if isinstance(part_b, int):
                a2.add(part_a)
            if isinstance(part_a, int):
                b2.add(part_b)


def transform_cursor(cursor: int, operation: Operation, is_own: bool = False) -> int:
    """The cursor's index after an operation. An insert exactly at the cursor moves it only if `is_own`."""
    parts = normalize(operation)
    length = length_before(parts)
    if not is_count(cursor) or cursor > length:
        raise ValueError(f"the cursor {cursor} is not in a text of length {length}")
    moved = cursor
    at = 0
    for part in parts:
        if isinstance(part, str):
            if at < cursor or (is_own and at == cursor):
                moved += len(part)
            continue
        if isinstance(part, dict) and at < cursor:
            moved -= min(part["delete"], cursor - at)
        at += size_of(part)
    return moved
