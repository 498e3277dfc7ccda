import { expect, test } from 'vitest';
import { withoutComments } from '#operator/desired/runtimes/launcher.ts';

test.each([
  ['a comment on its own line', "if a:\n    # It's why.\n    b()\n", 'if a:\n\n    b()\n'],
  ['a comment after code', 'a = "#"  # "why\nb = 1\n', 'a = "#"\nb = 1\n'],
  ["a module's docstring", '"""What.\n\nWhy "so".\n"""\nimport os\n', "''\n\n\n\nimport os\n"],
  ['a docstring that is a whole body', 'class A:\n    """What."""\n', "class A:\n    ''\n"],
])('stripping comments from Python source removes %s, and keeps the line numbers', (_, source, expected) => {
  expect(withoutComments(source)).toBe(expected);
});

test.each([
  ['a # after an escaped quote', String.raw`a = 'it\'s # 1' + "\\" + '#'`],
  ['a Lua script', 'A = r"""\nreturn #KEYS\n"""\n'],
  ['a string that begins with an empty one', 'A = r"""""" + B + r"""#C\n"""\n'],
  ['an argument', 'run(\n    """# one"""\n)\n'],
  ['a value of a dictionary', 'a = {\n    1: """one"""\n}\n'],
  ['a string that begins an expression', 'if a:\n    """{}""".format(b)\n'],
])('stripping comments from Python source keeps %s', (_, source) => {
  expect(withoutComments(source)).toBe(source);
});
