import contextlib
import datetime
import os
import sys

import pytest
import zoneinfo

from arpeggio_celery import UnsupportedCanvas
from arpeggio_celery.effects import Effects


def watch(hook):
    return Effects(are_harmless=False).run('the hook', hook, [__name__])


def swallowing(folder):
    with contextlib.suppress(BaseException):
        os.stat(folder)
    os.mkdir(folder / 'lock')


def cleaning_up(folder):
    try:
        os.stat(folder)
    finally:
        os.mkdir(folder / 'released')


@pytest.mark.parametrize('hook', [swallowing, cleaning_up])
def test_a_hook_that_continues_after_it_was_interrupted_still_has_no_side_effect(hook, tmp_path):
    before, tracer = os.listdir(tmp_path), sys.gettrace()
    with pytest.raises(UnsupportedCanvas, match='stat'):
        watch(lambda: hook(tmp_path))
    assert (os.listdir(tmp_path), sys.getprofile(), sys.gettrace()) == (before, None, tracer)


def test_a_hook_may_load_a_time_zone():
    assert watch(lambda: datetime.datetime.now(zoneinfo.ZoneInfo.no_cache('Europe/Berlin'))).tzinfo


def test_an_inner_function_may_change_the_variables_of_its_hook():
    def hook():
        headers = {}

        def add(name):
            headers[name] = 1

        add('tenant')
        return headers

    assert watch(hook) == {'tenant': 1}


def test_an_inner_function_may_not_change_what_outlives_its_hook():
    seen = set()

    def hook():
        def mark():
            seen.add('key')

        mark()

    with pytest.raises(UnsupportedCanvas, match='outlives'):
        watch(hook)
    assert seen == set()
