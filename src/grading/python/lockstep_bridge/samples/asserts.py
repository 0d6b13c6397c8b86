"""Makes a failed `assert` show its values or its source."""

import ast
import pprint
import sys
from pathlib import Path
from types import ModuleType

from ..names import code_span

# No source code can use these names.
_LEFT = "@left"
_RIGHT = "@right"
_FAILURE = "@failure"


def import_with_asserts(file: Path, root: Path) -> ModuleType:
    tree = _Rewriter().visit(ast.parse(file.read_bytes(), file))
    package = ".".join(file.parent.relative_to(root).parts)
    module = ModuleType(f"{package}.{file.stem}" if package else file.stem)
    vars(module).update({"__file__": str(file), "__package__": package, _FAILURE: _failure})
    sys.modules[module.__name__] = module
    exec(compile(ast.fix_missing_locations(tree), file, "exec"), vars(module))
    return module


class _Rewriter(ast.NodeTransformer):
    def visit_Assert(self, node: ast.Assert) -> list[ast.stmt]:
        """Each operand is evaluated once, and the message only if the assertion fails."""
        test = node.test
        is_false = f"{code_span(ast.unparse(test))} is false."
        if not isinstance(test, ast.Compare) or len(test.ops) > 1:
            node.msg = node.msg or ast.Constant(is_false)
            return [node]
        is_equality = isinstance(test.ops[0], ast.Eq | ast.Is)
        default = f"{code_span(ast.unparse(test.left))} has the wrong value." if is_equality else is_false
        left = ast.Name(_LEFT, ast.Load())
        right = ast.Name(_RIGHT, ast.Load())
        arguments = [node.msg or ast.Constant(default), left, right, ast.Constant(is_equality)]
        failure = ast.Call(ast.Name(_FAILURE, ast.Load()), arguments, [])
        statements: list[ast.stmt] = [
            ast.Assign([ast.Name(_LEFT, ast.Store())], test.left),
            ast.Assign([ast.Name(_RIGHT, ast.Store())], test.comparators[0]),
            ast.If(ast.Compare(left, test.ops, [right]), [ast.Pass()], [ast.Raise(failure)]),
            # The test may go on to check that an operand has been freed.
            ast.Delete([ast.Name(_LEFT, ast.Del()), ast.Name(_RIGHT, ast.Del())]),
        ]
        return [ast.copy_location(statement, node) for statement in statements]


def _failure(message: object, left: object, right: object, is_equality: bool) -> AssertionError:
    if not is_equality:
        return AssertionError(f"{message}\nLeft: {_show(left)}\nRight: {_show(right)}")
    error = AssertionError(message)
    error.__dict__["_details"] = {"actual": _show(left), "expected": _show(right), "isPrinted": True}
    return error


def _show(value: object) -> str:
    try:
        return pprint.pformat(value, width=60, sort_dicts=False)
    except Exception as error:
        return f"<{type(value).__name__}, whose repr raised {error!r}>"
