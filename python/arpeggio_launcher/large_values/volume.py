"""Stores large task arguments and results as files on a shared volume, in the layout of `io/values/volume/`.

Workers also delete the files of the runs that the operator lists for them, because it does not mount the volume.
"""

from __future__ import annotations

import errno
import os
import shutil
import time
import uuid
from typing import TYPE_CHECKING
from urllib.parse import SplitResult

from .. import shared_with_operator as shared
from ..pod_status import log
from .store import StoreRefused, ValueMissing, ValueStore, is_run

if TYPE_CHECKING:
    from redis import Redis

SWEEP_SECONDS = 15


class Volume(ValueStore):
    def __init__(self, address: SplitResult, mount_path: str) -> None:
        super().__init__(address)
        self._mount_path = mount_path

    def _read_into(self, name: str, buffer: memoryview) -> None:
        try:
            os.stat(self._mount_path)
            if not os.path.exists(self._path_of(name)):
                raise ValueMissing()
            with open(self._path_of(name), 'rb') as file:
                file.readinto(buffer)
        except OSError as error:
            raise self._failure_of(error) from None

    def put(self, name: str, content: bytes) -> None:
        try:
            os.stat(self._mount_path)
            self._make_folder(name.split('/')[0])
            _write_atomically(self._path_of(name), content)
        except OSError as error:
            raise self._failure_of(error) from None

    def delete_run(self, run: str) -> None:
        os.stat(self._mount_path)
        folder = self._path_of(run)
        shutil.rmtree(folder, ignore_errors=True)  # Another worker may delete the same.
        if os.path.exists(folder):
            os.rmdir(folder)  # Its error says why the folder is still there.

    def sweep_for_ever(self, results: Redis, results_prefix: str) -> None:
        """Deletes the values that the operator has left to workers, because it does not mount their volumes."""
        leftovers_key = results_prefix + shared.LEFT_VALUES_KEY
        while True:
            try:
                for entry in iter(lambda: results.srandmember(leftovers_key), None):
                    run = entry.decode().split(' ')[0]
                    if is_run(run):
                        self.delete_run(run)
                    results.srem(leftovers_key, entry)
            except Exception as error:
                log(f'unused large values could not be deleted from the value store; trying again: {error}')
            time.sleep(SWEEP_SECONDS)

    def _path_of(self, name: str) -> str:
        return os.path.join(self._mount_path, self._address.path.strip('/'), name)

    def _make_folder(self, run: str) -> None:
        """Each pool may have a user of its own, and all of them store and delete values."""
        path = self._mount_path
        for part in [*self._address.path.split('/'), run]:
            path = os.path.join(path, part)
            if not os.path.isdir(path):
                try:
                    os.mkdir(path)
                    os.chmod(path, 0o777)
                except OSError:  # Another worker was faster, or a share of SMB refuses to change rights.
                    if not os.path.isdir(path):
                        raise

    def _failure_of(self, error: OSError) -> Exception:
        trouble = shared.VOLUME_TROUBLES.get(errno.errorcode.get(error.errno or 0, ''), {'says': 'does not work'})
        message = f'the volume of the PersistentVolumeClaim {self._address.netloc} {trouble["says"]} ({error})'
        return StoreRefused(message) if trouble.get('isRefusal') else OSError(message)


def _write_atomically(path: str, content: bytes) -> None:
    """Writes atomically: the file gets its final name only when it is complete."""
    unfinished = f'{path}.{uuid.uuid4()}'
    try:
        with open(unfinished, 'xb') as file:
            file.write(content)
            file.flush()
            os.fsync(file.fileno())
        os.rename(unfinished, path)
    except OSError:
        if os.path.exists(unfinished):
            os.remove(unfinished)
        raise
