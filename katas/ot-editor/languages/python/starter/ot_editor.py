"""The tests import from this file. You do not need to change it."""

from client import Client
from compose import compose, invert
from operation import apply, normalize
from server import Server
from transform import transform, transform_cursor

__all__ = ["Client", "Server", "apply", "compose", "invert", "normalize", "transform", "transform_cursor"]
