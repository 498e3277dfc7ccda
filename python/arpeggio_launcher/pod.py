"""The configuration of a worker pod: the `ARPEGGIO_*` variables of its Deployment, and the mounted
connection Secret.
"""

from __future__ import annotations

import json
import os
from typing import Any, Mapping


class Pod:
    def __init__(self, env: Mapping[str, str]) -> None:
        self.uid = env.get('ARPEGGIO_POD_UID') or 'none'
        self.name = env.get('ARPEGGIO_POD_NAME') or self.uid
        self.node_name = 'celery@' + self.name
        # The name that the command of an attached pod has given to the worker: see `user_app/worker_name.py`.
        self.command_name = env.get('ARPEGGIO_COMMAND_NAME') or self.node_name
        self.cluster = env.get('ARPEGGIO_CLUSTER') or ''
        self.namespace = env.get('ARPEGGIO_POD_NAMESPACE') or ''
        self.worker_pool = env.get('ARPEGGIO_POOL') or ''
        # The `host:port` of the operator's Service. Empty outside Kubernetes.
        self.operator_address = env.get('ARPEGGIO_OPERATOR_ADDRESS') or ''
        self.queues = (env.get('ARPEGGIO_QUEUES') or 'celery').split(',')
        self.slots = int(env.get('ARPEGGIO_CONCURRENCY') or 1)
        # Fields of the pool's spec. Tests add shorter times.
        self.options: dict[str, Any] = json.loads(env.get('ARPEGGIO_CELERY') or '{}')
        self.pool_in_spec: str = self.options.get('pool') or 'prefork'
        # The app's own setting may change it when Celery starts: see `settings/pool_type.py`.
        self.pool_type = self.pool_in_spec
        # `ServerCheck` of `core/pools/server-checks.ts`, for each sidecar that tasks cannot run without.
        self.server_checks: list[dict[str, Any]] = json.loads(env.get('ARPEGGIO_SERVERS') or '[]')
        # Most pools cannot give back a prefetched task when a server goes down.
        self.prefetch = 1 if self.server_checks else int(self.options.get('prefetch') or 1)
        # Without `spec.acks`, the app's own setting may change it when Celery starts: see `settings/app_settings.py`.
        self.acks_late: bool = self.options.get('acks') != 'Early'
        # Without this option, the app's own setting may change it when Celery starts: see `settings/app_settings.py`.
        self.keeps_result_store = bool(self.options.get('keepsResultBackend'))
        self.follows_app_store = 'keepsResultBackend' not in self.options
        # CELERY_RESULT_BACKEND of `envFrom` or a followed Deployment. Without one, the reference stays unexpanded.
        self.results_url_of_app = env.get('ARPEGGIO_APP_RESULT_BACKEND', '').replace('$(CELERY_RESULT_BACKEND)', '')
        self.ejection: dict[str, Any] = json.loads(env.get('ARPEGGIO_EJECTION') or '{}')
        # `GpuSettings` of `core/pools/gpu-report.ts`. Empty if the worker leaves GPUs alone.
        self.gpus: dict[str, Any] = json.loads(env.get('ARPEGGIO_GPUS') or '{}')
        self.fails_on_startup_error = bool(self.options.get('failOnStartupError'))
        self.keep_logs = env.get('ARPEGGIO_KEEP_LOGS')
        self.connection_folder = env.get('ARPEGGIO_CONNECTION_DIR') or '/etc/arpeggio/connection'
        # A volume of the pod, which outlives the container.
        self.state_folder = env.get('ARPEGGIO_STATE_DIR') or '/tmp'
        # In the beat pod of an attached pool, the name of the beat's state in Redis.
        self.beat_name = env.get('ARPEGGIO_BEAT') or ''
        # Exists in an attached worker pod once its command has started a beat as another process.
        self.beat_mark = os.path.join(self.state_folder, f'arpeggio-beat-{self.uid}')
        # The value of `celery -A`. Empty if the app's own program creates the worker.
        self.app_name = ''
        # In an attached pod, the arguments that the container's command has given to the worker.
        self.command_options: dict[str, Any] | None = None

    def secret(self, key: str) -> str:
        """The value of a key of the connection Secret, or '' if it has no such key."""
        try:
            with open(os.path.join(self.connection_folder, key), encoding='utf-8', newline='') as file:
                return file.read()
        except OSError:
            return ''

    def ca_file(self) -> str | None:
        path = os.path.join(self.connection_folder, 'ca.crt')
        return path if os.path.exists(path) else None
