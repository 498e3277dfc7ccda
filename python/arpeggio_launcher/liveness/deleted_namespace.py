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
from ..shared_with_operator import DELETED_NAMESPACE_ANSWER, DELETED_NAMESPACE_PATH, DELETED_NAMESPACE_SECONDS
from ..stop_notice import StopNotice
from .locked_out import exit_with_children


def exit_with_namespace(pod: Pod, notice: StopNotice) -> None:
    """Runs in a thread of its own, because the others may wait for Redis."""
    while not ((notice.is_stopping() or is_stopping()) and _is_deleted(pod)):
        time.sleep(DELETED_NAMESPACE_SECONDS)
    exit_with_children('NamespaceDeleted', 'the namespace of this pod is being deleted, so its tasks are not finished')


def _is_deleted(pod: Pod) -> bool:
    """Unlike `urllib`, this uses no proxy of the app."""
    operator = http.client.HTTPConnection(pod.operator_address, timeout=DELETED_NAMESPACE_SECONDS)
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(operator):
        operator.request('GET', DELETED_NAMESPACE_PATH + pod.uid)
        return operator.getresponse().read() == DELETED_NAMESPACE_ANSWER.encode()
    return False
