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
def test_a_publish_hook_stopped_before_a_side_effect_still_has_none_if_it_catches_the_exception(hook, tmp_path):
    before, tracer = os.listdir(tmp_path), sys.gettrace()
    with pytest.raises(UnsupportedCanvas, match='stat'):
        watch(lambda: hook(tmp_path))
    assert (os.listdir(tmp_path), sys.getprofile(), sys.gettrace()) == (before, None, tracer)


def test_loading_a_time_zone_in_a_publish_hook_is_not_treated_as_a_side_effect():
    assert watch(lambda: datetime.datetime.now(zoneinfo.ZoneInfo.no_cache('Europe/Berlin'))).tzinfo


def test_changing_a_local_variable_of_a_publish_hook_from_an_inner_function_is_not_treated_as_a_side_effect():
    def hook():
        headers = {}

        def add(name):
            headers[name] = 1

        add('tenant')
        return headers

    assert watch(hook) == {'tenant': 1}


def test_a_publish_hook_is_stopped_before_its_inner_function_changes_state_outside_the_hook():
    seen = set()

    def hook():
        def mark():
            seen.add('key')

        mark()

    with pytest.raises(UnsupportedCanvas, match='outlives'):
        watch(hook)
    assert seen == set()
