// Documents the Redis keys of results, runs and history, below `resultKeyPrefix`: what each holds, how long it lives,
// and what limits its size. Part of the table in `key-families.ts`.
import { days, hours, type KeyFamily } from './key-family.ts';

export const resultFamilies: readonly KeyFamily[] = [
  {
    keys: ['celery-task-meta-<id>'],
    holds:
      "A task's result. Some of these keys instead hold a worker's latest report that a step of a run has " +
      'started or ended, or the list of the runs of a reused task id',
    owner: 'a task',
    lifetime:
      '`result_expires`, by default a day. [Results needed to retry a Workflow written in ' +
      "YAML](../operate/redis-sizing.md#what-a-run-keeps) last as long as their run, a final result as long as its Workflow, and workers' reports 15 s " +
      'to 7 days. A cache hit goes with its Workflow. The list lasts 30 days',
    cap: 'none',
    deletedBy: "Redis, or `forget()`. The operator deletes workers' reports, duplicates and ignored results",
    lingerSeconds: days,
  },
  {
    keys: ['celery-taskset-meta-<id>'],
    holds: "Celery's groups, and the counters of its chords",
    owner: 'a group',
    lifetime: '`result_expires`',
    cap: 'none',
    deletedBy: 'Redis, or the last member of a chord',
    lingerSeconds: days,
  },
  {
    keys: ['arp:parts:<id>'],
    holds: 'The unfinished tasks of a canvas with which a step replaced itself (`self.replace`)',
    owner: 'a step',
    lifetime: '7 days after the last change',
    cap: 'none',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:batched:<id>'],
    holds: 'That a batched call which may return to its queue is due, or runs alone',
    owner: 'a task',
    lifetime: '10 minutes, or for a call that runs alone until it starts and at most 1 day',
    cap: 'none',
    lingerSeconds: days,
  },
  {
    keys: ['arp:requeued:<id>'],
    holds: 'How many times a task has requeued itself',
    owner: 'a task',
    lifetime: '7 days',
    cap: 'none',
    lingerSeconds: 7 * days,
  },
];

export const runFamilies: readonly KeyFamily[] = [
  {
    keys: ['arp:r:<uid>:h', 'arp:r:<uid>:s', 'arp:r:<uid>:x'],
    holds:
      'The header of a run (one execution of a Workflow or canvas), its state in 8 bytes per step, and its ' +
      'messages that are not yet sent to the broker',
    owner: 'a run',
    lifetime:
      'until its Workflow is deleted, and at most 7 days after its end. A header with the signals of a run that has not started is kept for 30 days',
    cap: '[the size of a run](limits.md)',
    deletedBy: 'the operator, within a minute',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:r:<uid>:o', 'arp:r:<uid>:p'],
    holds:
      "A run's failures, and the results that later steps need. After a Workflow written in YAML has ended, " +
      'only references to those results are kept here',
    owner: 'a run',
    lifetime: 'as long as `arp:r:<uid>:h`, or until the run succeeds with no failed task',
    cap: '[the size of a result](limits.md), for each step',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:j:<uid>'],
    holds:
      "The size in bytes of each list of results that a run collects, such as that of a chord's header. Workers " +
      'add it up',
    owner: 'a run',
    lifetime: 'until the run ends, and at most a day after the last count',
    cap: 'one field for each result in a list',
    deletedBy: 'the operator',
    lingerSeconds: days,
  },
  {
    keys: ['arp:signalled'],
    holds: 'The runs with a signal that the operator has not noticed yet',
    owner: 'a run',
    lifetime: 'until the operator reads it, and at most a day after the last signal',
    cap: 'one entry for each live run',
    deletedBy: 'the operator',
    lingerSeconds: days,
  },
  {
    keys: ['arp:runs:<shard>', 'arp:q:<shard>:<queue>'],
    holds: 'The unfinished runs, and how many of their tasks the operator has not sent yet (backpressure)',
    owner: 'a run',
    lifetime: 'until the run ends',
    cap: 'one field for each live run',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:run-index:<namespace>'],
    holds: 'The runs of a namespace, for the garbage collector',
    owner: 'a run',
    lifetime: "until the run's Workflow is deleted. The key expires if no operator runs for 7 days",
    cap: 'one field for each run',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:final-results:<namespace>'],
    holds: 'The final results that are kept for their Workflows, and when each would have expired',
    owner: 'a Workflow',
    lifetime: 'until the Workflow is deleted. The key and its results expire if no operator runs for 90 days',
    cap: '[64 MiB with the results](../operate/redis-sizing.md#final-results)',
    deletedBy: 'the operator',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:e:<run48>'],
    holds:
      'A marker for an ended run. While it exists, no other run gets the same task id prefix (48 bits), and ' +
      "the run's large values stay in the object store or volume",
    owner: 'a run',
    lifetime:
      "as long as the run's state or its results, whichever lasts longer, and at most 7 days. Longer while a final result that refers to large values is kept",
    cap: 'one for each run',
    lingerSeconds: days,
  },
  {
    keys: ['arp:canvas:<run48>'],
    holds:
      'The state of a [canvas whose workers send each next ' +
      'step](../celery/celery-canvases.md#worker-driven-runs), or a tombstone after the operator has taken over ' +
      'that canvas',
    owner: 'a run',
    lifetime: '`ttlAfterFinished`. A tombstone lasts 10 minutes, or 7 days if a step may still be in flight',
    cap: '224 MiB of live runs, and `maxFinished`',
    deletedBy: 'Redis, or the operator',
    lingerSeconds: 7 * days,
  },
  {
    keys: ['arp:objectless:<namespace>:<connection>:*'],
    holds:
      '[CanvasRuns](../celery/celery-canvases.md#canvasruns) (runs that have no Workflow object). Also indexes of ' +
      'the runs in which workers send each next step, and the names of recent runs, for deduplication',
    owner: 'a connection',
    lifetime:
      'A run lasts for its `ttlAfterFinished`. A name lasts a day, or `records.maxAge` if shorter. If no run ' +
      'is live, the keys expire when no operator has run for 7 days',
    cap: '[384 MiB, and limits by `maxmemory` and number](../celery/celery-canvases.md#bounds)',
    deletedBy: 'the operator',
    lingerSeconds: 7 * days,
    isFixed: true,
  },
  {
    keys: ['arp:migration:<namespace>:<connection>'],
    holds: 'The number of the last completed migration',
    owner: 'a connection',
    lifetime: '7 days',
    cap: 'one number',
    lingerSeconds: 7 * days,
    isFixed: true,
  },
  {
    keys: ['arp:fence:<shard>'],
    holds: 'The fencing token of one of the 256 shards of runs, which stops a former leader from writing',
    owner: 'a connection',
    lifetime: '90 days after the last renewal',
    cap: '256 numbers',
    lingerSeconds: 90 * days,
    isFixed: true,
  },
  {
    keys: ['arp:fence-holders'],
    holds: 'Which leader took each fencing token',
    owner: 'a connection',
    lifetime: '90 days after the last renewal',
    cap: '256 fields',
    lingerSeconds: 90 * days,
    isFixed: true,
  },
  {
    keys: ['arp:values', 'arp:values:left', 'arp:values:cached', 'arp:values:users:<folder>'],
    holds:
      'Which runs and cache entries have [large values](../write/large-values.md), and which of these values ' +
      'workers should delete',
    owner: 'a large value',
    lifetime: 'until the value is deleted',
    cap: 'one member for each run or entry',
    deletedBy: 'the operator, or a worker',
    lingerSeconds: 0,
  },
  {
    keys: ['arp:values:trouble'],
    holds: 'Why a worker could not write to the volume of large values',
    owner: 'a connection',
    lifetime: '90 s',
    cap: 'one string',
    lingerSeconds: 90,
    isFixed: true,
  },
];

export const recordFamilies: readonly KeyFamily[] = [
  {
    keys: ['arp:past:<namespace>:*'],
    holds: '[Past runs](../watch/past-runs.md), and their durations for estimates',
    owner: 'a namespace',
    lifetime: '`history.maxAge`, by default 30 days, or `records.maxAge` if shorter',
    cap: '`history.maxRuns`, by default 2,000, and 10,000 more that wait for PostgreSQL',
    deletedBy: 'the operator, or Redis',
    lingerSeconds: 30 * days,
    isFixed: true,
  },
  {
    keys: ['arp:record', 'arp:record:*'],
    holds: "The workers' reports of started and ended tasks, until the operator has aggregated them",
    owner: 'a connection',
    lifetime: "a day for events, 8 days for the operator's read position",
    cap: '4 MiB',
    deletedBy: 'the operator',
    lingerSeconds: 8 * days,
    isFixed: true,
  },
  {
    keys: ['arp:tasks:<namespace>:*'],
    holds: 'Attempts, failures, and counts by task name',
    owner: 'a namespace',
    lifetime: '8 days, or `records.maxAge` if shorter',
    cap: '[10 MiB of attempts, and 300 names](../watch/every-task.md#what-is-kept). 2,000 dropped steps of jobs, always for 8 days',
    deletedBy: 'the operator, or Redis',
    lingerSeconds: 9 * days,
    isFixed: true,
  },
  {
    keys: ['arp:logs:<namespace>:*'],
    holds: '[Logs of attempts](../watch/logs.md)',
    owner: 'a namespace',
    lifetime: '7 days, or `records.maxAge` if shorter',
    cap: '16 MiB, or a twentieth of `maxmemory` if that is less',
    deletedBy: 'workers, the operator, or Redis',
    lingerSeconds: 7 * days,
    isFixed: true,
  },
  {
    keys: ['arp:cost:<namespace>:*'],
    holds: '[The cost](../watch/cost.md) of pods, runs and pools',
    owner: 'a namespace',
    lifetime:
      '8 days for pods, and 93 days for pools. For runs, twice `records.maxAge` if that is set, and otherwise ' +
      'until the cap is reached',
    cap: 'For runs, twice `history.maxRuns`, but at least 1,000. One field for each pod and pool',
    deletedBy: 'the operator, or Redis',
    lingerSeconds: 93 * days,
    isFixed: true,
  },
  {
    keys: ['arp:trend:<namespace>:<connection>:<page>'],
    holds: "Three hours of the dashboard's charts",
    owner: 'a connection',
    lifetime: 'a day after its last minute',
    cap: 'by the number of queues and pools',
    lingerSeconds: 28 * hours,
    isFixed: true,
  },
  {
    keys: ['arp:cache:<namespace>:*'],
    holds: '[The cache](../write/cache.md)',
    owner: 'a namespace',
    lifetime: '`cache.ttl` of its last entry',
    cap: "the chart's `cache`, by default 128 MiB",
    deletedBy: 'the operator, or Redis',
    lingerSeconds: days,
    isFixed: true,
  },
  {
    keys: ['arp:claim', 'arp:claim:use', 'arp:probe*'],
    holds:
      'Which namespace uses this Redis database and key prefix. `arp:probe*` is only used to test permissions, ' +
      'and stores nothing',
    owner: 'a namespace',
    lifetime: 'until the namespace is deleted, or 90 days after the last renewal',
    cap: 'two keys',
    deletedBy: 'the operator, or Redis',
    lingerSeconds: 90 * days,
    isFixed: true,
  },
];
