"""Prints which files an image has in its home folders and in /tmp, for `kubectl arpeggio init`.

It runs as the pool's user, in a pod that has the image's own HOME and no volume at /tmp. The output is `ImageFiles` of
`cli/kubectl/init/image-files.ts`.
"""

from __future__ import annotations

import glob
import itertools
import json
import os
import re
from typing import Any, Iterator

# What shells and installers leave behind.
LEFTOVER = re.compile(r'\.(bash\w*|profile|\w+_history|wget-hsts|cache/(pip|uv))|(pip|uv)-.*|hsperfdata_.*')
MAX_ENTRIES = 20_000


def entries_of(folder: str, relative: str = '') -> Iterator[tuple[str, bool]]:
    """Yields each file and each closed folder, and whether this user can read it."""
    path = os.path.join(folder, relative)
    # The pool has the same volumes, also below /tmp.
    if LEFTOVER.fullmatch(relative) or (folder == '/tmp' and os.path.ismount(path)):
        return
    is_folder = os.path.isdir(path) and not (relative and os.path.islink(path))
    is_readable = os.access(path, os.R_OK | (os.X_OK if is_folder else 0))
    if is_folder and is_readable:
        for name in sorted(os.listdir(path)):
            yield from entries_of(folder, os.path.join(relative, name))
    elif os.path.exists(path):
        yield relative, is_readable


def describe(folder: str) -> dict[str, Any]:
    """Names a file by the first two parts of its path, such as `.cache/huggingface`."""
    found: dict[bool, set[str]] = {True: set(), False: set()}
    for relative, is_readable in itertools.islice(entries_of(folder), MAX_ENTRIES):
        found[is_readable].add(os.path.join(folder, *relative.split('/')[:2]).rstrip('/'))
    return {
        'path': folder,
        'readable': sorted(found[True]),
        'unreadable': sorted(found[False]),
        'isWritable': os.access(folder, os.W_OK),
        'owner': os.stat(folder).st_uid if os.path.exists(folder) else 0,
    }


def main() -> None:
    home = os.path.normpath(os.environ.get('HOME') or '/')
    # A pod cannot see the image's USER, whose home may be any of these.
    folders = dict.fromkeys([home, *sorted(glob.glob('/home/*')), '/root'])
    homes = [describe(each) for each in folders if each not in ('/', '/tmp') and os.path.isdir(each)]
    tmp = describe('/tmp')
    print(json.dumps({'home': home, 'homes': homes, 'tmp': tmp['readable'] + tmp['unreadable']}))


if __name__ == '__main__':
    main()
