from operation import Builder, Operation, length_after, length_before, normalize, require_length, size_of
from reader import Reader


def compose(first: Operation, second: Operation) -> Operation:
    """One operation that does what `first` and then `second` do."""
    earlier = Reader(first)
    later = Reader(second)
    require_length(length_before(second), length_after(first))
    result = Builder()
    while True:
        # What `first` deletes and what `second` inserts is not in the text between the two, so it is copied.
        if isinstance(earlier.next, dict):
            result.add(earlier.take())
        elif isinstance(later.next, str):
            result.add(later.take())
        elif earlier.next is None or later.next is None:
            return result.finish()
        else:
            size = min(size_of(earlier.next), size_of(later.next))
            before = earlier.take(size)
            after = later.take(size)
            if isinstance(after, int):
                result.add(before)
            elif isinstance(before, int):
                result.add(after)
            # Otherwise an insert is deleted again, and the two cancel out.


def invert(operation: Operation, text: str) -> Operation:
    """The operation that undoes `operation`. `text` is the text before it, with the deleted characters."""
    parts = normalize(operation)
    require_length(length_before(parts), len(text))
    result = Builder()
    at = 0
    for part in parts:
        if isinstance(part, str):
            result.delete(len(part))
        elif isinstance(part, int):
            result.retain(part)
            at += part
        else:
            result.insert(text[at : at + part["delete"]])
            at += part["delete"]
    return result.finish()
