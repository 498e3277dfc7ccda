"""The Python side of `arpeggio check --app`: reports which calls of a Workflow do not match their task's signature.

It imports the app, and runs no task.
"""

import sys

from . import link
from .user_app import load_app


def main() -> None:
    app = load_app()
    from .signature_mismatches import check_calls  # It imports Celery, which `load_app` has found.

    fields = check_calls(app, link.request('calls'))
    sys.stdout.flush()
    link.request('ready', **fields)
