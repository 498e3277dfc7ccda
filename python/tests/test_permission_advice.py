import errno
import logging.config
import os

import pytest

from arpeggio_launcher.user_app.app_import import explain, permission_advice_for


def refusal_of(path):
    return PermissionError(errno.EACCES, 'Permission denied', str(path))


@pytest.mark.parametrize(('beside', 'may_be_hidden'), [('shop.py', False), ('old.log', True)])
def test_a_permission_error_suggests_an_empty_dir_volume_only_where_it_hides_no_code(tmp_path, beside, may_be_hidden):
    (tmp_path / beside).touch()
    message = explain('shop', refusal_of(tmp_path / 'shop.log'))
    assert f'end the Dockerfile with "RUN chgrp -R 0 {tmp_path} && chmod -R g=u {tmp_path}"' in message
    assert message.endswith(f'or add an emptyDir to spec.volumes at {tmp_path}') == may_be_hidden
    assert 'runAsUser' not in message


def test_the_advice_for_a_permission_error_does_not_suggest_making_a_system_folder_writable():
    assert permission_advice_for(refusal_of('/etc/no-shop')).endswith(
        'create /etc/no-shop in the Dockerfile and end the Dockerfile with '
        '"RUN chgrp -R 0 /etc/no-shop && chmod -R g=u /etc/no-shop"'
    )


def test_the_advice_for_a_permission_error_suggests_running_as_the_non_root_owner_of_the_folder(tmp_path, monkeypatch):
    if os.getuid() == 0:
        os.chown(tmp_path, 1234, -1)
    monkeypatch.setattr(os, 'getuid', lambda: 99_999)
    assert f'set spec.runAsUser to {tmp_path.stat().st_uid}, or ' in permission_advice_for(refusal_of(tmp_path / 'a'))


def test_a_permission_error_gets_advice_even_if_the_logging_setup_wraps_it_in_another_error(tmp_path):
    def open_log():
        raise refusal_of(tmp_path / 'shop.log')

    with pytest.raises(ValueError, match='Unable to configure handler') as caught:
        logging.config.dictConfig({'version': 1, 'handlers': {'file': {'()': open_log}}})
    assert str(tmp_path) in permission_advice_for(caught.value)


def test_a_permission_error_without_a_file_name_gets_no_advice_about_files():
    assert permission_advice_for(PermissionError(errno.EACCES, 'Permission denied')) is None
