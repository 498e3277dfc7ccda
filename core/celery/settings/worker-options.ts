import { refused, replaced, works, type SettingVerdict } from './verdict.ts';

/**
 * Lists each command-line option of `celery` and `celery worker`, and says whether it works in a Celery pool, is
 * replaced, or is refused. The API server rejects the options in `celery.args` that would contradict the pool or its
 * queues (`core/resources/worker-pool/celery-worker.ts`).
 */
export const workerOptions: readonly SettingVerdict[] = [
  refused('--app -A', 'set celery.app'),
  refused('--broker --result-backend -b', "the queues' connection Secret sets the broker and the result backend"),
  refused('--queues --exclude-queues -Q -X', 'list the queues in spec.queues'),
  refused('--concurrency --autoscale -c', 'set spec.concurrency, and spec.autoscaling for more pods'),
  refused('--pool -P', 'set celery.pool'),
  refused('--prefetch-multiplier', 'set spec.prefetch'),
  refused('--max-tasks-per-child', 'set celery.maxTasksPerChild'),
  refused('--max-memory-per-child', 'set celery.maxMemoryPerChild'),
  refused('--hostname -n', 'each worker is named after its pod'),
  refused('--detach --pidfile -D', 'Kubernetes manages the process'),
  refused('--beat -B', 'every pod would send the schedule again; set celery.beat'),
  refused('--purge --discard', 'every new pod would delete the waiting tasks'),

  replaced(
    '--without-gossip',
    'nothing: this option is always set',
    "The app's bootsteps receive no gossip events from other workers.",
  ),
  replaced('--scheduler --schedule-filename --schedule -s', 'celery.beat', 'These apply only with `--beat`.'),
  replaced('--uid --gid', 'spec.runAsUser', 'A pod does not run as root, so it cannot switch to another user.'),
  replaced(
    '--config --loader --workdir --skip-checks --quiet -q --no-color -C',
    'variables in spec.env',
    'These options must precede `worker`, but `celery.args` follow it. Set `CELERY_CONFIG_MODULE`, ' +
      '`CELERY_LOADER`, `CELERY_WORKDIR`, `CELERY_SKIP_CHECKS`, `CELERY_QUIET` or `CELERY_NO_COLOR`.',
  ),

  works('--statedb -S --logfile -f', 'The file is lost with the pod, unless it is on a volume.'),
  works('--without-heartbeat --heartbeat-interval', 'The worker still reports to the operator.'),
  works('--executable --umask', 'These apply only with `--detach`.'),
  works(`--loglevel -l --optimization -O --task-events --events -E --time-limit --soft-time-limit --include -I
    --without-mingle --disable-prefetch --pool-start-method --version`),
];
