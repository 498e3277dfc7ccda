import errno
import logging.config
import os

import pytest

from arpeggio_launcher.user_app.app_import import explain
from arpeggio_launcher.user_app.permission_advice import permission_advice_for


def refusal_of(path):
    return PermissionError(errno.EACCES, 'Permission denied', str(path))


@pytest.mark.parametrize(('beside', 'may_be_hidden'), [('shop.py', False), ('old.log', True)])
def test_a_volume_is_advised_only_where_it_hides_no_code(tmp_path, beside, may_be_hidden):
    (tmp_path / beside).touch()
    message = explain('shop', refusal_of(tmp_path / 'shop.log'))
    assert f'end the Dockerfile with "RUN chgrp -R 0 {tmp_path} && chmod -R g=u {tmp_path}"' in message
    assert message.endswith(f'or add an emptyDir to spec.volumes at {tmp_path}') == may_be_hidden
    assert 'runAsUser' not in message


def test_the_advice_does_not_make_a_system_folder_writable():
    assert permission_advice_for(refusal_of('/etc/no-shop')).endswith(
        'create /etc/no-shop in the Dockerfile and end the Dockerfile with '
        '"RUN chgrp -R 0 /etc/no-shop && chmod -R g=u /etc/no-shop"'
    )


def test_the_advice_names_a_folder_owner_other_than_root(tmp_path, monkeypatch):
    if os.getuid() == 0:
        os.chown(tmp_path, 1234, -1)
    monkeypatch.setattr(os, 'getuid', lambda: 99_999)
    assert f'set spec.runAsUser to {tmp_path.stat().st_uid}, or ' in permission_advice_for(refusal_of(tmp_path / 'a'))


def test_a_permission_error_is_found_behind_a_logging_error(tmp_path):
    def open_log():
        raise refusal_of(tmp_path / 'shop.log')

    with pytest.raises(ValueError, match='Unable to configure handler') as caught:
        logging.config.dictConfig({'version': 1, 'handlers': {'file': {'()': open_log}}})
    assert str(tmp_path) in permission_advice_for(caught.value)


def test_a_port_that_is_refused_gets_no_advice_on_files():
    assert permission_advice_for(PermissionError(errno.EACCES, 'Permission denied')) is None
