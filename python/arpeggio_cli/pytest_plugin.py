"""The fixture `arpeggio`. pytest loads this module at every start, so it imports the rest only when a test uses it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Iterator

import pytest

if TYPE_CHECKING:
    from .engine import Engine
    from .testing import Workflows


@pytest.fixture(scope='session')
def _arpeggio_engine() -> Iterator[Engine]:
    from .engine import Engine

    engine = Engine()
    yield engine
    engine.stop()


@pytest.fixture
def arpeggio(request: pytest.FixtureRequest, _arpeggio_engine: Engine) -> Iterator[Workflows]:
    """Runs Workflows with the tasks of a Celery app, in this process and under a virtual clock."""
    from .testing import Workflows

    yield Workflows(_arpeggio_engine, str(request.node.fspath))
    _arpeggio_engine.request('forgetRuns')
