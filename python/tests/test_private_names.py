import ast
import re
import sys

import pytest
from declared_patches import LAUNCHER, TREES, declared_patches

from arpeggio_launcher import private_names
from arpeggio_launcher.private_names import allows_speedup, missing_names

# Private names that the launcher uses, and that belong to none of the libraries of `private_names.py`.
NOT_OF_CELERY = {
    'NamedTuple and ctypes': '_asdict _fields _fields_ _make _replace',
    'asyncio': '_AsCompletedIterator _asyncio_future_blocking _cancel_requested _loop _ready _release_waiter '
    '_run_once _stopping _wait',
    'other modules of Python': '_current_exceptions _exit _frozen_importlib _path_normpath _thread',
    'celery-batches': '_buffer _count _do_flush _pending _tref',
    'django-celery-beat': '_get_crontab_exclude_query',
    'Arpeggio': '_arpeggio_sender _arpeggio_workflow _is_soft_limit_pending _watch',
    'parts of other words': '_consumer _ids _key _orig_',
}
TABLES = [value for name, value in vars(private_names).items() if name.isupper()]
DECLARED = {name for table in TABLES for names in table.values() for name in names.split()}


def is_private(name):
    return isinstance(name, str) and re.fullmatch(r'_[A-Za-z]\w*', name)


def private_uses(tree):
    """Yields line and name for each private name of another object, or of a base class from a library."""
    nodes = list(ast.walk(tree))
    own_classes = {x.name for x in nodes if isinstance(x, ast.ClassDef)}
    own_classes |= {each.name for x in nodes if isinstance(x, ast.ImportFrom) and x.level for each in x.names}
    slots = [x.value for x in nodes if isinstance(x, ast.Assign) and getattr(x.targets[0], 'id', '') == '__slots__']
    in_slots = {node for each in slots for node in ast.walk(each)}
    for node in nodes:
        if isinstance(node, ast.Attribute) and is_private(node.attr):
            if ast.unparse(node.value) not in {'self', 'cls', 'super()', *sys.stdlib_module_names}:
                yield node.lineno, node.attr
        elif isinstance(node, ast.Constant) and is_private(node.value) and node not in in_slots:
            yield node.lineno, node.value
        elif isinstance(node, ast.ImportFrom) and node.level == 0 and node.module != '__future__':
            if node.module.partition('.')[0] not in {'arpeggio_celery', *sys.stdlib_module_names}:
                yield from ((node.lineno, x.name) for x in node.names if is_private(x.name) or '._' in node.module)
        elif isinstance(node, ast.ClassDef) and any(ast.unparse(each) not in own_classes for each in node.bases):
            yield from inherited_uses(node)


def inherited_uses(kind):
    """What a subclass uses without defining it, and the methods that only its base class can call."""
    nodes = list(ast.walk(kind))
    attributes = [x for x in nodes if isinstance(x, ast.Attribute) and is_private(x.attr)]
    methods = [x for x in kind.body if isinstance(x, ast.FunctionDef) and is_private(x.name)]
    defined = {x.attr for x in attributes if isinstance(x.ctx, ast.Store)} | {x.name for x in methods}
    defined |= {x.id for x in nodes if isinstance(x, ast.Name) and isinstance(x.ctx, ast.Store)}
    for each in attributes:
        if ast.unparse(each.value) == 'super()' or (ast.unparse(each.value) == 'self' and each.attr not in defined):
            yield each.lineno, each.attr
    yield from ((x.lineno, x.name) for x in methods if x.name not in {each.attr for each in attributes})


@pytest.fixture(scope='module')
def uses():
    return [
        (f'{path.relative_to(LAUNCHER.parent)}:{line}', name)
        for path, tree in TREES.items()
        if path.name != 'private_names.py'
        for line, name in private_uses(tree)
    ]


def test_every_private_name_of_a_library_that_the_launcher_uses_is_declared(uses):
    patched = {re.split('[.:]', each.target)[-1] for each in declared_patches(with_beat=True)}
    known = {*DECLARED, *patched, *' '.join(NOT_OF_CELERY.values()).split()}
    undeclared = [f'{place} uses {name}' for place, name in uses if name not in known]
    assert not undeclared, (
        f'{"; ".join(undeclared)}. Add each name to the line of its class in arpeggio_launcher/private_names.py, '
        'so that a worker checks it at its start. If it belongs to none of those libraries, add it to NOT_OF_CELERY '
        'in this test.'
    )


def test_no_private_name_is_declared_that_the_launcher_does_not_use(uses):
    used = {name for _place, name in uses}
    unused = sorted(name for name in DECLARED - used if is_private(name) and not name.startswith('_orig_'))
    assert not unused, 'Delete these names from arpeggio_launcher/private_names.py.'


@pytest.mark.parametrize(
    ('source', 'names'),
    [
        ('self.pool._busy', ['_busy']),
        ("getattr(pool, '_busy', None)", ['_busy']),
        ('from celery.app import _busy, idle', ['_busy']),
        ('from celery._state import current', ['current']),
        ('class Own(Request):\n def f(self): self._own = self._busy', ['_busy']),
        ('class Own(Request):\n def _busy(self): pass', ['_busy']),
        ("class Own:\n __slots__ = ('_own',)\n def f(self): os._exit(self._own)", []),
    ],
)
def test_the_search_for_private_names_finds_each_way_to_use_one(source, names):
    assert [name for _line, name in private_uses(ast.parse(source))] == names


def test_a_declared_name_is_missing_unless_its_class_has_it_or_sets_it_on_instances():
    names = {'json:JSONDecoder': 'decode parse_float _gone', 'json:Gone': 'decode', 'json.gone': 'loads'}
    assert missing_names(names) == ['json.JSONDecoder._gone', 'json.Gone.decode', 'json.gone.loads']


def test_a_speedup_whose_private_name_is_missing_is_skipped_and_reported(monkeypatch):
    monkeypatch.setattr(private_names, 'missing_for_speed', [])
    assert allows_speedup({'json': 'loads'})
    assert not allows_speedup({'json': 'loads _gone'})
    assert private_names.missing_for_speed == ['json._gone']
