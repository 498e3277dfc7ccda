"""Reads the declarations of patches from the launcher's sources, whichever workers apply them."""

import ast
import re
from pathlib import Path

import arpeggio_launcher
from arpeggio_launcher.replacing import Replacement

LAUNCHER = Path(arpeggio_launcher.__file__).parent
PATHS = [*LAUNCHER.rglob('*.py'), *(LAUNCHER.parent / 'arpeggio_celery').glob('*.py')]
TREES = {path: ast.parse(path.read_text()) for path in sorted(PATHS)}


def declared_patches(with_beat):
    trees = [tree for path, tree in TREES.items() if with_beat or path.parent.name != 'beat']
    nodes = [node for tree in trees for node in ast.walk(tree)]
    changed = {
        node.args[0] for node in nodes if isinstance(node, ast.Call) and getattr(node.func, 'id', '') == 'change'
    }
    texts = {node: str(ast.literal_eval(node)) for node in nodes if type(node).__name__ in ('Constant', 'Str')}
    found = [text for node, text in texts.items() if node in changed or re.fullmatch(r'[\w.]+:[\w.]+\(.*\)', text)]
    return [Replacement(text, lambda own: own) for text in found]
