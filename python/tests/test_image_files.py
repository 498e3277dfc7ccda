import os

import pytest

import image_files


@pytest.fixture
def home(tmp_path):
    return tmp_path / 'home'


def make(folder, *paths):
    for path in paths:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text('')


def test_the_files_of_a_home_are_named_by_their_folders_without_what_shells_and_installers_leave(home):
    make(home, '.bashrc', '.cache/pip/http/a', '.cache/huggingface/hub/a', '.cache/huggingface/hub/b', 'model.pt')
    (home / 'empty').mkdir()
    (home / 'dangling').symlink_to('nothing')
    found = image_files.describe(str(home))
    assert (found['readable'], found['unreadable']) == ([f'{home}/.cache/huggingface', f'{home}/model.pt'], [])


def test_a_file_or_folder_that_the_user_cannot_open_is_listed_as_unreadable(home, monkeypatch):
    make(home, '.cache/torch/closed', 'closed/a', 'open')
    # Root can open everything.
    monkeypatch.setattr(os, 'access', lambda path, _: not path.rstrip('/').endswith('closed'))
    assert image_files.describe(str(home))['unreadable'] == [f'{home}/.cache/torch', f'{home}/closed']
    assert image_files.describe(f'{home}/closed')['unreadable'] == [f'{home}/closed']
