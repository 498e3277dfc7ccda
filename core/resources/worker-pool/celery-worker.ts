// The schema of `spec.celery` of a WorkerPool, which says how to run an image that contains a Celery app, and the CEL
// rules that check it against the pool's other fields.
import { z } from 'zod';
import { workerOptions } from '../../celery/settings/worker-options.ts';
import { maxMemory, maxTasks } from './child-limits.ts';
import { probeSchema } from './pod-ports-and-probe.ts';
import { podSettings } from './pod-settings.ts';
import { remoteControlSchema } from './remote-control.ts';

/** The schema of `spec.celery.beat` of a WorkerPool, which runs Celery's periodic task scheduler in an extra pod. */
const celeryBeatSchema = z.strictObject({
  scheduler: z
    .string()
    .min(1)
    .max(255)
    .regex(
      /^[A-Za-z_][\w.:-]*$/,
      'is not a valid scheduler; use the same value as for celery beat -S, such as django or proj.beat:Scheduler',
    )
    .exactOptional()
    .describe(
      'The scheduler, as passed to celery beat -S. Use django for django-celery-beat. The default is ' +
        'beat_scheduler of the app.',
    ),
  resources: podSettings.resources
    .unwrap()
    .exactOptional()
    .describe(
      'CPU and memory of the beat pod. By default it requests 10m and 64Mi, and has the same limits as the ' +
        'workers.',
    ),
  livenessProbe: probeSchema.exactOptional().describe('A liveness probe for the beat container. The default is none.'),
  readinessProbe: probeSchema
    .exactOptional()
    .describe('A readiness probe for the beat container. The default is none.'),
  nodeSelector: podSettings.nodeSelector
    .unwrap()
    .exactOptional()
    .describe(
      "The node selector of the beat pod. The default is the workers' selector, unless they use devices such " +
        'as GPUs.',
    ),
  tolerations: podSettings.tolerations
    .unwrap()
    .exactOptional()
    .describe(
      "The tolerations of the beat pod. The default is the workers' tolerations, unless they use devices such as " +
        'GPUs.',
    ),
});

/**
 * One CEL rule for each `celery worker` option that `args` must not contain. A short option may have its value
 * attached, as in `-c4`.
 */
const argumentRules = workerOptions.flatMap((option) => {
  if (option.verdict !== 'Refused') return [];
  const long = option.names.flatMap((name) => (name.startsWith('--') ? [name.slice(2)] : []));
  const short = option.names.flatMap((name) => (name.startsWith('--') ? [] : [name.slice(1)])).join('');
  const shape = `^(--(${long.join('|')})(=.*)?${short === '' ? '' : `|-[${short}].*`})$`;
  const message = `leave out ${option.names.join(', ')}: ${option.wayOut}`;
  return [{ rule: `self.all(each, !each.matches('${shape}'))`, message }];
});

export const celeryWorkerSchema = z
  .strictObject({
    app: z
      .string()
      .min(1)
      .max(255)
      .meta({
        'x-kubernetes-validations': [
          {
            rule: "self.matches('^[^ /-][^ /]*$') && !self.endsWith('.py')",
            message: 'is not a valid Celery app; use the same value as for celery -A, such as proj or proj.celery:app',
          },
        ],
      })
      .exactOptional()
      .describe(
        'The Celery app in the image, as passed to celery -A, such as proj or proj.celery:app. It is imported ' +
          "from the working directory of the image. With workloadRef, leave it out to run the container's own command.",
      ),
    pool: z
      .enum(['prefork', 'threads', 'gevent', 'eventlet', 'solo', 'asyncio'])
      .default('prefork')
      .describe(
        'How the worker runs tasks in parallel, as in celery worker --pool. prefork uses processes, threads uses threads, and solo runs one task at a time. gevent and eventlet use greenlets, and must be installed in the image. asyncio runs async def tasks on one event loop and other tasks in threads, and needs greenlet in the image. Without app, the command of the container decides.',
      ),
    command: z
      .array(z.string().min(1).max(1024))
      .min(1)
      .max(16)
      .exactOptional()
      .describe(
        'The command that starts the Python in which Celery is installed, such as [/app/.venv/bin/python] or [poetry, run, python]. The default is python.',
      ),
    keep: z
      .array(z.enum(['ResultBackend', 'Entrypoint', 'Home']))
      .max(3)
      .exactOptional()
      .describe(
        'Settings of the app and its image that the operator must not override. ResultBackend: the app keeps ' +
          'its result_backend even if that is a Redis, and CELERY_RESULT_BACKEND is not set for it. ' +
          "Entrypoint: the image's ENTRYPOINT runs once, with the worker's " +
          'command as its arguments. Home: HOME keeps its value from the image instead of becoming /tmp; Poetry ' +
          'and pip --user need this.',
      ),
    resultBackend: z
      .enum(['Auto', 'Redis'])
      .exactOptional()
      .describe(
        'Where tasks store their results. Auto, the default, keeps a result_backend of the app that is not Redis, ' +
          'such as django-db; tasks of Workflows then also store theirs in the Redis of the connection Secret. ' +
          "Redis uses only that Redis, for pods that cannot reach the app's store.",
      ),
    canvasQueue: z
      .string()
      .min(1)
      .max(255)
      .exactOptional()
      .describe(
        "If set, the chains, groups and chords that this pool's tasks start are sent to this queue, so that " +
          'Arpeggio runs them. The queue must be a TaskQueue that sets spec.canvases; give its name in the ' +
          'broker, such as workflows. The workers add the arpeggio_celery integration to the app themselves; the ' +
          'image does not need that package.',
      ),
    beat: celeryBeatSchema
      .exactOptional()
      .describe(
        "Runs the app's celery beat in a separate pod, which has no GPU and keeps running when the pool scales " +
          'to zero. Each due entry is sent once, even across rollouts and killed pods. Write beat: {} for the ' +
          "defaults. Without app, that pod runs the container's own command without its worker.",
      ),
    remoteControl: remoteControlSchema,
    failOnStartupError: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, an exception in a startup hook, such as a receiver of worker_process_init, fails the pod and ' +
          'stops a rollout. The pod is then ready only once all its processes have loaded. By default the worker ' +
          'takes tasks anyway, as in Celery, and status.startup shows the exception.',
      ),
    allowChildProcesses: z
      .boolean()
      .exactOptional()
      .describe(
        "If true, tasks under prefork may start processes with multiprocessing, as PyTorch's DataLoader does. " +
          "These end when the task's process ends. The default is false, as in Celery: with true, joblib's n_jobs=-1 " +
          'starts a process for each core.',
      ),
    consumeBroadcasts: z
      .boolean()
      .exactOptional()
      .describe(
        "If true, the default, every running pod also consumes the Broadcast queues in the app's task_queues. A broadcast " +
          'starts no pod, and is not repeated if its pod dies.',
      ),
    resultsWithoutBackend: z
      .enum(['Store', 'Discard'])
      .exactOptional()
      .describe(
        "What happens to the results of plain tasks while the app's settings name no result backend. Store, the " +
          'default, keeps them in Redis until result_expires, for clients that get their backend from ' +
          'CELERY_RESULT_BACKEND. Discard stores none, as in Celery. Steps of runs and members of chords always store theirs.',
      ),
    maxTasksPerChild: maxTasks()
      .exactOptional()
      .describe('Replaces a worker process after this many tasks, to limit leaks. Only with prefork.'),
    maxMemoryPerChild: maxMemory()
      .exactOptional()
      .describe(
        'Replaces a worker process that uses more memory than this, such as 500Mi. The process finishes its task first. Only with prefork.',
      ),
    args: z
      .array(z.string().min(1).max(1024))
      .max(32)
      .meta({ 'x-kubernetes-validations': argumentRules })
      .exactOptional()
      .describe('More options of celery worker, such as [--loglevel=INFO, -O, fair].'),
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: "self.pool == 'prefork' || !(has(self.maxTasksPerChild) || has(self.maxMemoryPerChild))",
        message:
          'maxTasksPerChild and maxMemoryPerChild need pool: prefork, because the other pool types have no ' +
          'child processes to replace',
      },
      {
        rule: "!(has(self.resultBackend) && self.resultBackend == 'Redis' && has(self.keep) && 'ResultBackend' in self.keep)",
        message: 'resultBackend: Redis contradicts ResultBackend in keep; remove one of them',
      },
      {
        rule: "has(self.app) || !(has(self.args) || has(self.command) || has(self.maxTasksPerChild) || has(self.maxMemoryPerChild) || self.pool == 'asyncio')",
        message:
          "args, command, maxTasksPerChild, maxMemoryPerChild and pool: asyncio need app; without it the container's " +
          'own command starts the worker, so give the options there',
      },
      {
        rule: 'has(self.app) || !has(self.beat) || !has(self.beat.scheduler)',
        message: "beat.scheduler needs app; without it the container's own command starts the beat, so give -S there",
      },
    ],
  });

export type CeleryWorkerSettings = z.output<typeof celeryWorkerSchema>;

/** Whether the pool's pods run the command of the followed container, so that the launcher attaches to its worker. */
export function isAttached(spec: {
  readonly workloadRef?: object;
  readonly celery?: { readonly app?: string };
}): boolean {
  return spec.workloadRef !== undefined && spec.celery?.app === undefined;
}

/** The environment variables through which the operator passes the connection to a Celery worker. */
export const celeryVariables = [
  'CELERY_BROKER_URL',
  'CELERY_BROKER_READ_URL',
  'CELERY_BROKER_WRITE_URL',
  'CELERY_RESULT_BACKEND',
] as const;

/** CEL rules over the whole spec of a pool, for fields that depend on each other. */
export const celeryRules = [
  {
    rule: "self.runtime == 'Celery' || !has(self.celery)",
    message: 'celery needs runtime: Celery; set that, or leave celery out',
  },
  {
    rule: "self.runtime != 'Celery' || has(self.workloadRef) || (has(self.celery) && has(self.celery.app))",
    message: 'runtime: Celery needs celery.app: set it to the value that you pass to celery -A, such as proj',
  },
  {
    rule: "self.runtime != 'Celery' || has(self.image) || has(self.workloadRef)",
    message: 'runtime: Celery needs image: set it to the image that contains your Celery app',
  },
  {
    rule: "self.runtime != 'Celery' || !(has(self.maxTasksPerChild) || has(self.maxMemoryPerChild))",
    message:
      'with runtime: Celery, use celery.maxTasksPerChild and celery.maxMemoryPerChild instead of the top-level ' +
      'fields',
  },
  {
    rule: "self.runtime != 'Celery' || !has(self.ownProcess)",
    message:
      'ownProcess applies only to runtime: TypeScript; with runtime: Celery, set celery.pool: prefork to run ' +
      'tasks in processes',
  },
  {
    rule: "self.runtime == 'Celery' || !(has(self.prefetch) || has(self.acks))",
    message:
      'prefetch and acks need runtime: Celery; a TypeScript worker fetches a task when it has a free slot, and ' +
      'acknowledges it when its result is stored',
  },
  {
    rule: "!has(self.accelerator) || !has(self.accelerator.perTask) || (has(self.celery) ? self.celery.pool == 'prefork' : has(self.workloadRef))",
    message:
      'accelerator.perTask needs runtime: Celery with celery.pool: prefork; otherwise all tasks of a pod run ' +
      'in one process, which sees all its devices: remove perTask, set accelerator.count: 1 and give the pool ' +
      'more pods',
  },
  {
    rule: '!has(self.accelerator) || !has(self.accelerator.perTask) || self.concurrency * self.accelerator.perTask == self.accelerator.count',
    message:
      'with accelerator.perTask, concurrency x perTask must equal accelerator.count, so that each device is ' +
      'used by one task',
  },
  {
    rule: "!has(self.accelerator) || !has(self.accelerator.perTask) || self.accelerator.resource.startsWith('nvidia.com/') || self.accelerator.resource.startsWith('amd.com/')",
    message:
      'accelerator.perTask works with devices of nvidia.com and amd.com; for others leave it out and set accelerator.count: 1',
  },
  {
    rule: "!has(self.celery) || self.celery.pool != 'solo' || self.concurrency == 1",
    message: 'a solo worker runs one task at a time: set concurrency: 1, or celery.pool: threads',
  },
  {
    rule: `self.runtime != 'Celery' || !has(self.env) || self.env.all(each, !(each.name in [${celeryVariables.map((name) => `'${name}'`).join(', ')}]) || (each.name == 'CELERY_RESULT_BACKEND' && has(self.celery) && has(self.celery.keep) && 'ResultBackend' in self.celery.keep))`,
    message: `leave ${celeryVariables.join(', ')} out of env: the operator sets them from the connection of the queues`,
  },
  {
    rule: "self.runtime != 'Celery' || !has(self.env) || self.env.all(each, each.name != 'REMAP_SIGTERM')",
    message: 'leave REMAP_SIGTERM out of env: tasks would be lost whenever a pod stops',
  },
] as const;
