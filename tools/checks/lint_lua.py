"""Lints assembled Lua scripts, which `lua.ts` writes to stdin as JSON. Prints each problem with its file and line.

It reports syntax that Redis's Lua 5.1 rejects, undefined names, assignments to globals, constants that were not filled
in, locals that no script reads, and files that no script includes. A local whose name starts with `_` may be unused.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Iterable
from typing import Any, Tuple

import tree_sitter_lua
from tree_sitter import Language, Node, Parser

# A file, a line, and the name of a local or the text of a problem.
Located = Tuple[str, int, str]

# The globals and library members that scripts may use. Add one only if every supported release of Redis has it.
GLOBALS = 'KEYS ARGV assert error ipairs next pairs pcall select setmetatable tonumber tostring type unpack'
LIBRARIES = {
    'cjson': 'decode encode null',
    'math': 'abs ceil floor huge max min',
    'redis': 'REPL_ALL call error_reply pcall sha1hex status_reply',
    'string': 'byte char find format gmatch gsub len lower match rep reverse sub upper',
    'struct': 'pack unpack',
    'table': 'concat insert remove sort',
}
# The parser also accepts the syntax of later versions of Lua.
NEWER_SYNTAX = {'goto_statement', 'label_statement', 'attribute', 'global', '//', '&', '|', '~', '<<', '>>'}
CONSTANT_NAME = re.compile(r'[A-Z]{2,}(?:_[A-Z]{2,})+')


def text_of(node: Node) -> str:
    return node.text.decode()


class Linter:
    """Resolves the names of one script after another. A shared file's local counts as used if any script reads it."""

    def __init__(self) -> None:
        self.problems: set[Located] = set()
        self.declared: set[Located] = set()
        self.used: set[Located] = set()
        self._parser = Parser(Language(tree_sitter_lua.language()))
        self._lines: list[dict[str, Any]] = []
        self._globals: set[str] = set()
        self._scopes: list[dict[str, Located]] = []

    def lint(self, lines: list[dict[str, Any]], extra_globals: list[str]) -> None:
        self._lines, self._globals = lines, {*GLOBALS.split(), *LIBRARIES, *extra_globals}
        root = self._parser.parse('\n'.join(line['text'] for line in lines).encode()).root_node
        if root.has_error:
            self._report_syntax_error(root)
        else:
            self._visit_in_scope(root.children)

    def _locate(self, node: Node, text: str) -> Located:
        line = self._lines[node.start_point[0]]
        return line['path'], line['number'], text

    def _report(self, node: Node, problem: str) -> None:
        self.problems.add(self._locate(node, problem))

    def _report_syntax_error(self, node: Node) -> None:
        broken = [child for child in node.children if child.has_error]
        if broken:
            self._report_syntax_error(broken[0])
        else:
            self._report(node, 'syntax error in or after this line')

    def _declare(self, name: Node) -> None:
        local = self._scopes[-1][text_of(name)] = self._locate(name, text_of(name))
        self.declared.add(local)

    def _find_local(self, name: Node) -> Located | None:
        text = text_of(name)
        return next((scope[text] for scope in reversed(self._scopes) if text in scope), None)

    def _visit(self, node: Node) -> None:
        """Calls the method `_on_<type of the node>`, or else visits the children."""
        if node.type in NEWER_SYNTAX:
            self._report(node, f'`{text_of(node)}` is not valid in Lua 5.1, which Redis runs')
        elif node.is_named:
            getattr(self, f'_on_{node.type}', self._visit_children)(node)

    def _visit_all(self, nodes: Iterable[Node]) -> None:
        for node in nodes:
            self._visit(node)

    def _visit_children(self, node: Node) -> None:
        self._visit_all(node.children)

    def _visit_in_scope(self, nodes: Iterable[Node], names: Iterable[Node] = ()) -> None:
        self._scopes.append({})
        for name in names:
            self._declare(name)
        self._visit_all(nodes)
        self._scopes.pop()

    def _assign(self, target: Node) -> None:
        if target.type != 'identifier':
            self._visit(target)
        elif self._find_local(target) is None:
            self._report(target, f'assignment to the global `{text_of(target)}`, which Redis forbids: add `local`')

    def _on_identifier(self, node: Node) -> None:
        local = self._find_local(node)
        if local is not None:
            self.used.add(local)
        elif text_of(node) not in self._globals:
            self._report(node, f'`{text_of(node)}` is not defined')

    def _on_string(self, node: Node) -> None:
        for name in CONSTANT_NAME.findall(text_of(node)):
            self._report(node, f'`{name}` was not replaced by a constant of scripts/generated/lua-scripts.ts')

    def _on_dot_index_expression(self, node: Node) -> None:
        table, member = node.child_by_field_name('table'), text_of(node.named_children[-1])
        members = LIBRARIES.get(text_of(table))
        if members is not None and member not in members.split() and self._find_local(table) is None:
            self._report(node, f'`{text_of(node)}` is not among the library members in tools/checks/lint_lua.py')
        self._visit(table)

    _on_method_index_expression = _on_dot_index_expression

    def _on_field(self, node: Node) -> None:
        # The key in `{key = value}` is not a variable, unlike that in `{[key] = value}`.
        self._visit_all(node.children if node.children[0].type == '[' else node.children[-1:])

    def _on_block(self, node: Node) -> None:
        self._visit_in_scope(node.children)

    def _on_repeat_statement(self, node: Node) -> None:
        # The condition can read the locals of the body.
        body = node.child_by_field_name('body')
        self._visit_in_scope([*(body.children if body else []), node.child_by_field_name('condition')])

    def _on_for_statement(self, node: Node) -> None:
        clause = node.child_by_field_name('clause')
        names, *values = clause.named_children
        self._visit_all(values)
        self._visit_in_scope(node.children_by_field_name('body'), names.named_children or [names])

    def _on_assignment_statement(self, node: Node) -> None:
        targets, values = node.named_children
        self._visit(values)
        for target in targets.named_children:
            self._assign(target)

    def _on_variable_declaration(self, node: Node) -> None:
        keyword, inner = node.children
        names, *values = inner.named_children if inner.type == 'assignment_statement' else [inner]
        self._visit_all([keyword, *values])
        for name in names.named_children:
            if name.type == 'identifier':
                self._declare(name)
            else:
                self._visit(name)

    def _on_function_declaration(self, node: Node) -> None:
        name = node.child_by_field_name('name')
        if node.children[0].type == 'local':
            self._declare(name)
        else:
            self._assign(name)
        self._on_function_definition(node)

    def _on_function_definition(self, node: Node) -> None:
        parameters = node.child_by_field_name('parameters').children_by_field_name('name')
        self._visit_in_scope(node.children_by_field_name('body'), parameters)


def find_problems(scripts: list[dict[str, Any]], files: list[str]) -> list[Located]:
    linter = Linter()
    for script in scripts:
        linter.lint(script['lines'], script['globals'])
    # A script with a syntax error reads nothing, so locals would wrongly seem unused.
    unused = set() if linter.problems else linter.declared - linter.used
    included = {line['path'] for script in scripts for line in script['lines']}
    return [
        *sorted(linter.problems),
        *((path, line, f'`{name}` is never read') for path, line, name in sorted(unused) if not name.startswith('_')),
        *((path, 1, 'no script of scripts/generated/lua-scripts.ts uses this file') for path in {*files} - included),
    ]


if __name__ == '__main__':
    problems = find_problems(**json.load(sys.stdin.buffer))
    for path, line, problem in problems:
        print(f'{path}:{line}: {problem}')
    sys.exit(1 if problems else 0)
