from enum import IntEnum
from types import SimpleNamespace

import pytest
from celery import Celery

from arpeggio_celery.direct_plan import _is_usable
from arpeggio_launcher.connections.servers import Servers
from arpeggio_launcher.consuming.operator_commands import accept_operator_commands
from arpeggio_launcher.pod import Pod
from arpeggio_launcher.results import step_claims as claims
from arpeggio_launcher.settings.app_settings import AppSettings
from arpeggio_launcher.settings.wire_format import wire_format_of


def test_priority_separator_in_the_connection_secret_overrides_the_apps_and_is_reported(tmp_path, monkeypatch):
    monkeypatch.setattr('os.environ', {})
    for key, value in {'broker': 'redis://localhost', 'prioritySeparator': '|'}.items():
        (tmp_path / key).write_text(value)
    pod = Pod({'ARPEGGIO_CONNECTION_DIR': str(tmp_path)})
    settings = AppSettings(pod, Servers(pod, {}), '')
    app = Celery(set_as_current=False, broker_transport_options={'sep': ':', 'priority_steps': (1, 10)})
    settings.put(app.conf)
    assert [wire_format_of(app, False)[name] for name in ('separator', 'steps')] == ['|', [1, 10]]
    assert settings.other_priorities == {"sep ':' (prioritySeparator)"}
    assert settings.uncounted_steps(app.conf) == ['10']


@pytest.mark.parametrize(
    ('own', 'for_commands'), [('pickle', ['pickle', 'json']), ('auth', ['auth']), ('fernet_json', ['fernet_json'])]
)
def test_a_worker_accepts_json_control_commands_unless_the_app_signs_its_messages(own, for_commands):
    app = Celery(set_as_current=False, accept_content=[own])
    accept_operator_commands(SimpleNamespace(app=app))
    assert (app.control.mailbox.accept, app.conf.accept_content) == (for_commands, [own])


def test_workers_can_send_the_next_task_of_a_chain_themselves_if_its_priority_is_an_int_enum():
    assert _is_usable('priority', IntEnum('Priority', 'HIGH').HIGH)
    assert not _is_usable('priority', True)


@pytest.mark.parametrize(('status', 'key'), [('SUCCESS', ''), ('FAILURE', ''), ('STARTED', 'celery-task-meta-id')])
def test_a_worker_that_ends_a_canvas_step_tells_redis_whether_a_compressed_result_is_final(status, key, monkeypatch):
    app = Celery(set_as_current=False, backend='redis://localhost', result_compression='gzip')
    monkeypatch.setattr(claims, 'current_app', app)
    stored = app.backend.encode({'status': status})
    redis = SimpleNamespace(get=lambda _: stored, register_script=lambda _: lambda args: [args[4].encode()])
    step = SimpleNamespace(header={'uid': ''}, plan_index=0, encoded_id='id')
    assert claims.Claims(redis, '').claim(step, claims.SUCCEEDED, False) == key
