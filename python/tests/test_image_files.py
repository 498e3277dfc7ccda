import os

import image_files


def make(folder, *paths):
    for path in paths:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text('')


def test_the_files_of_a_home_are_named_by_their_folders_without_what_shells_and_installers_leave(tmp_path):
    make(tmp_path, '.bashrc', '.cache/pip/http/a', '.cache/huggingface/hub/a', '.cache/huggingface/hub/b', 'model.pt')
    (tmp_path / 'empty').mkdir()
    (tmp_path / 'dangling').symlink_to('nothing')
    found = image_files.describe(str(tmp_path))
    assert (found['readable'], found['unreadable']) == ([f'{tmp_path}/.cache/huggingface', f'{tmp_path}/model.pt'], [])


def test_a_file_or_folder_that_the_user_cannot_open_is_listed_as_unreadable(tmp_path, monkeypatch):
    make(tmp_path, '.cache/torch/closed', 'closed/a', 'open')
    # Root can open everything.
    monkeypatch.setattr(os, 'access', lambda path, _: not path.rstrip('/').endswith('closed'))
    assert image_files.describe(str(tmp_path))['unreadable'] == [f'{tmp_path}/.cache/torch', f'{tmp_path}/closed']
    assert image_files.describe(f'{tmp_path}/closed')['unreadable'] == [f'{tmp_path}/closed']
