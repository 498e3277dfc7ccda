import { refused, replaced, works, type SettingVerdict } from './verdict.ts';

/**
 * Lists each command-line option of `celery` and `celery worker`, and says whether it works in a Celery pool, is
 * replaced, or is refused. The API server rejects the options in `celery.args` that would contradict the pool or its
 * queues (`core/resources/celery-worker.ts`).
 */
export const workerOptions: readonly SettingVerdict[] = [
  refused('--app -A', 'the app stands in celery.app'),
  refused('--broker --result-backend -b', 'the connection of the queues says where the broker is'),
  refused('--queues --exclude-queues -Q -X', 'the queues stand in spec.queues'),
  refused('--concurrency --autoscale -c', 'set spec.concurrency, and spec.autoscaling for more pods'),
  refused('--pool -P', 'set celery.pool'),
  refused('--prefetch-multiplier', 'set spec.prefetch'),
  refused('--max-tasks-per-child', 'set celery.maxTasksPerChild'),
  refused('--max-memory-per-child', 'set celery.maxMemoryPerChild'),
  refused('--hostname -n', 'each worker is named after its pod'),
  refused('--detach --pidfile -D', 'Kubernetes looks after the process'),
  refused('--beat -B', 'every pod would send the schedule again; set celery.beat'),
  refused('--purge --discard', 'every new pod would delete the tasks that wait'),

  replaced('--without-gossip', 'itself: it is always on', 'A bootstep of the app hears nothing of other workers.'),
  replaced('--scheduler --schedule-filename --schedule -s', 'celery.beat', 'They act only with `--beat`.'),
  replaced('--uid --gid', 'spec.runAsUser', 'A pod is not root, so it cannot become another user.'),
  replaced(
    '--config --loader --workdir --skip-checks --quiet -q --no-color -C',
    'variables in spec.env',
    'They stand before `worker`, and `celery.args` after it. Set `CELERY_CONFIG_MODULE`, `CELERY_LOADER`, `CELERY_WORKDIR`, `CELERY_SKIP_CHECKS`, `CELERY_QUIET` or `CELERY_NO_COLOR`.',
  ),

  works('--statedb -S --logfile -f', 'The file goes with the pod, unless it is on a volume.'),
  works('--without-heartbeat --heartbeat-interval', 'The worker reports to the operator all the same.'),
  works('--executable --umask', 'They act only with `--detach`.'),
  works(`--loglevel -l --optimization -O --task-events --events -E --time-limit --soft-time-limit --include -I
    --without-mingle --disable-prefetch --pool-start-method --version`),
];
