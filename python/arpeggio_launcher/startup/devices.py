"""Assigns separate GPUs to each prefork child through `CUDA_VISIBLE_DEVICES` or AMD's equivalent
(`accelerator.perTask`).

Libraries discover their devices when a process first uses one. So the variable is set as soon as the process starts,
before the application's signal receivers, which may load a model.
"""

from __future__ import annotations

import os
import re
import subprocess
from typing import Mapping

from billiard.process import current_process
from celery import signals

from ..pod import Pod
from ..pod_status import refuse

UUID_STARTS = ('GPU-', 'MIG-')


def share_devices(pod: Pod) -> Devices | None:
    if not pod.options.get('devices'):
        return None
    resource, count, per_task = pod.options['devices']
    devices = Devices(resource, count, per_task, os.environ)
    signals.worker_process_init.connect(devices.take_share, weak=False)
    return devices


class Devices:
    def __init__(self, resource: str, count: int, per_task: int, env: Mapping[str, str]) -> None:
        is_amd = resource.startswith('amd.com/')
        self.variable = 'ROCR_VISIBLE_DEVICES' if is_amd else 'CUDA_VISIBLE_DEVICES'
        self._names = ([] if is_amd else _nvidia_names(resource, count, env)) or [str(n) for n in range(count)]
        self._per_task = per_task

    def share_of(self, process_index: int) -> str:
        """With time slicing or MPS, several of the pod's devices are the same GPU, which is listed only once."""
        names, first = self._names, process_index * self._per_task
        return ','.join(names[(first + at) % len(names)] for at in range(min(self._per_task, len(names))))

    def take_share(self, **_: object) -> None:
        # A process that replaces another one has its index.
        os.environ[self.variable] = self.share_of(getattr(current_process(), 'index', None) or 0)


def _nvidia_names(resource: str, count: int, env: Mapping[str, str]) -> list[str]:
    """MIG devices need UUIDs, since CUDA counts whole GPUs only. Other devices also have numbers from 0."""
    listed = env.get('NVIDIA_VISIBLE_DEVICES', '').split(',')
    if listed[0].startswith(UUID_STARTS):
        return list(dict.fromkeys(listed))
    # These are the node's numbers. Those of MIG devices have the form `0:1`.
    if listed[0].isdigit() and not resource.startswith('nvidia.com/mig-'):
        return [str(n) for n in range(len(set(listed)))]
    return _query_nvidia_smi(resource, count)


def _query_nvidia_smi(resource: str, count: int) -> list[str]:
    try:
        text = subprocess.run(['nvidia-smi', '-L'], stdout=subprocess.PIPE, timeout=60, check=False).stdout.decode()
    except (OSError, subprocess.SubprocessError) as error:
        text = str(error)
    # With the MIG strategy `single`, and on GKE, MIG devices have the resource name of whole GPUs.
    listed = re.findall(r'UUID: (MIG-[^)\s]+)', text)
    if not listed and not resource.startswith('nvidia.com/mig-'):
        return [str(n) for n in range(min(count, text.count('UUID: GPU-')))]
    if not listed:
        need = f'accelerator.perTask needs the UUIDs of {count} {resource} devices'
        refuse('DevicesUnknown', f'{need}, but nvidia-smi -L lists {len(listed)}: {text}')
    return listed
