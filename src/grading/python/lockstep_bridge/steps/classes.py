"""Reads the fields of an instance without running any of the learner's code.

`getattr`, `vars` and `isinstance` can all run such code, and so can hashing a class or reading its name. This
package therefore uses `type`, `issubclass`, `id`, and the descriptors of the built-in types.
"""

import sys
from collections.abc import Callable, Mapping
from types import GetSetDescriptorType, MemberDescriptorType
from typing import Any

name_of: Callable[[type], str] = vars(type)["__name__"].__get__
_mro_of: Callable[[type], tuple[type, ...]] = vars(type)["__mro__"].__get__
_members_of: Callable[[type], Mapping[str, Any]] = vars(type)["__dict__"].__get__

_LIBRARIES = {*sys.stdlib_module_names, "lockstep", "lockstep_bridge", "pyodide", "_pyodide"}
# What the standard library adds to a learner's class.
_BOOKKEEPING = {"_abc_impl", "_is_protocol", "_is_runtime_protocol", "_fields", "_field_defaults"}


def is_learners(cls: type) -> bool:
    module = _members_of(cls).get("__module__")
    return type(module) is str and module.partition(".")[0] not in _LIBRARIES


def members_named(cls: type, name: str) -> list[Any]:
    """What a class and each of its bases define under this name."""
    return [members[name] for members in map(_members_of, _mro_of(cls)) if name in members]


def is_shown(name: object) -> bool:
    """Whether a variable or field is the learner's, unlike `__orig_class__` or the compiler's `.0`."""
    return type(name) is str and name.isidentifier() and not name[:2] == "__" == name[-2:]


class Layout:
    """Where the instances of one class keep their fields."""

    def __init__(self, cls: type) -> None:
        own_classes = [each for each in reversed(_mro_of(cls)) if is_learners(each)]
        self._prefixes = [f"_{name_of(each).lstrip('_')}" for each in own_classes]
        self._dict = next(filter(_is_built_in_descriptor, members_named(cls, "__dict__")), None)
        self._slots = [slot for each in own_classes for slot in _slots_of(each)]
        self._class_variables = {
            name: members
            for members in map(_members_of, own_classes)
            for name, member in members.items()
            if name not in _BOOKKEEPING and is_shown(name) and _is_data(member)
        }
        self._labels: dict[str, str] = {}

    def fields(self, instance: object) -> dict[str, Any]:
        """By the names in the source. A class variable counts, unless the instance hides it."""
        found = {}
        for slot in self._slots:
            try:
                found[slot.__name__] = slot.__get__(instance)
            except AttributeError:
                continue  # It has not been set.
        if self._dict:
            for name, value in dict.items(self._dict.__get__(instance)):
                if type(name) is str:
                    found[name] = value
        for name, members in self._class_variables.items():
            if name not in found and name in members:
                found[name] = members[name]
        for name in found:
            if name not in self._labels:
                self._labels[name] = self._label(name)
        return {self._labels[name]: value for name, value in found.items() if self._labels[name]}

    def _label(self, name: str) -> str:
        """`_Cache__head` is `__head`, unless a base or a subclass has one too. Empty for a hidden field."""
        for prefix in self._prefixes:
            short = name.removeprefix(prefix)
            if name.startswith(f"{prefix}__") and short not in self._labels.values():
                return short
        return name if is_shown(name) else ""


def _is_built_in_descriptor(member: object) -> bool:
    return issubclass(type(member), (GetSetDescriptorType, MemberDescriptorType))


def _is_data(member: object) -> bool:
    return not callable(member) and not members_named(type(member), "__get__")


def _slots_of(cls: type) -> list[MemberDescriptorType]:
    """In the order of their declaration. Python itself sorts them by name."""
    members = _members_of(cls)
    declared = members.get("__slots__")
    order = list(declared) if type(declared) is tuple or type(declared) is list else []
    slots = [each for each in members.values() if type(each) is MemberDescriptorType]
    return sorted(
        slots, key=lambda slot: order.index(slot.__name__) if slot.__name__ in order else len(order)
    )
