"""Kills a draining worker whose namespace is being deleted, as `worker-image/deleted-namespace.ts` does.

Redis may have gone with the namespace. The worker cannot tell that from an outage, and would try to store its outcomes
until the pod's grace period ends. So it asks the operator.
"""

from __future__ import annotations

import contextlib
import http.client
import time

from ..pod import Pod
from ..pod_status import is_stopping
from ..shared_with_operator import DELETED_NAMESPACE_CHECK as CHECK
from ..stop_notice import StopNotice
from .locked_out import exit_with_children

INTERVAL_SECONDS = CHECK['intervalMs'] / 1000


def exit_with_namespace(pod: Pod, notice: StopNotice) -> None:
    """Runs in a thread of its own, because the others may wait for Redis."""
    while not ((notice.is_stopping() or is_stopping()) and _is_deleted(pod)):
        time.sleep(INTERVAL_SECONDS)
    exit_with_children('NamespaceDeleted', 'the namespace of this pod is being deleted, so its tasks are not finished')


def _is_deleted(pod: Pod) -> bool:
    """Unlike `urllib`, this uses no proxy of the app."""
    operator = http.client.HTTPConnection(pod.operator_address, timeout=INTERVAL_SECONDS)
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(operator):
        operator.request('GET', f'{CHECK["path"]}{pod.uid}')
        return bool(operator.getresponse().read().decode(errors='replace') == CHECK['answer'])
    return False
