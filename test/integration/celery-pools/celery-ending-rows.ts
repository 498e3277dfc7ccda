export const poolTypes = ['prefork', 'threads', 'gevent', 'eventlet', 'solo', 'asyncio'] as const;
export type PoolType = (typeof poolTypes)[number];

/** What became of a task. */
export interface Outcome {
  /** `SUCCESS`, `REVOKED`, the class of the stored exception, or `none`. */
  readonly result: string;
  readonly runs: number;
  /** How often its errback was called. */
  readonly errbacks: number;
  /** The reasons of its dead letters, in a queue that keeps failed tasks. */
  readonly letters: readonly string[];
}

/** A call of a task of `celery/endings.py`. */
export interface Call {
  /** Default: `plain`. */
  readonly task?: string;
  readonly way: string;
  readonly detail?: unknown;
  /** After so many runs it returns a value. Default: 25. */
  readonly times?: number;
}

export interface EndingRow extends Call {
  readonly name: string;
  readonly inPool: Outcome;
  /** In `celery worker`. Default: the same. */
  readonly native?: Outcome;
  /** It ends a native worker, so that nothing may run beside it. */
  readonly endsNative?: boolean;
}

export const succeeded = (runs = 1): Outcome => ({ result: 'SUCCESS', runs, errbacks: 0, letters: [] });
export const failed = (result: string, more: Partial<Outcome> = {}): Outcome => ({
  result,
  runs: 1,
  errbacks: 1,
  letters: ['Failed'],
  ...more,
});
export const withoutResult: Outcome = { result: 'none', runs: 1, errbacks: 0, letters: [] };
export const revoked = (runs: number): Outcome => ({ result: 'REVOKED', runs, errbacks: 0, letters: [] });

/** Longer than any test, for a task that something stops. */
const FOR_EVER = 600;
/** Beyond the limit of four seconds, for a task that nothing stops. */
const TOO_LONG = 4.5;

/** The endings after which a worker of a pool goes on. */
export function endingRows(pool: PoolType): readonly EndingRow[] {
  return [
    ...byExceptions(pool),
    ...byCelerysExceptions(),
    // These are slow, and the same in every pool.
    ...(pool === 'threads' ? byManyRequeues() : []),
    ...byTimeLimits(pool),
    ...byRevokes(pool),
    // In the other pools, a killed process is a killed worker.
    ...(pool === 'prefork' ? byKilledProcesses() : []),
  ];
}

function byExceptions(pool: PoolType): readonly EndingRow[] {
  // Without processes, Celery drops what is no `Exception`. A worker with the pool solo then ends.
  const escaping = (way: string, stored = way): EndingRow => ({
    name: way,
    way,
    inPool: failed(stored),
    ...(pool === 'prefork' ? {} : { native: withoutResult, endsNative: pool === 'solo' }),
  });
  return [
    { name: 'a value', way: 'return', inPool: succeeded() },
    { name: 'ValueError', way: 'ValueError', inPool: failed('ValueError') },
    {
      name: 'ValueError, unacknowledged',
      task: 'early without limit',
      way: 'ValueError',
      inPool: failed('ValueError'),
    },
    {
      name: 'MemoryError',
      way: 'MemoryError',
      inPool: failed('MemoryError'),
      endsNative: pool === 'prefork' || pool === 'solo',
    },
    escaping('sys.exit', 'WorkerLostError'),
    escaping('KeyboardInterrupt', 'WorkerLostError'),
    ...['GeneratorExit', 'CancelledError', 'GreenletExit'].map((way) => escaping(way)),
    // It cannot be pickled, so it does not leave a process as it is.
    escaping('Timeout', pool === 'prefork' ? 'MaybeEncodingError' : 'Timeout'),
  ];
}

function byCelerysExceptions(): readonly EndingRow[] {
  const requeue = { way: 'Reject', detail: true };
  return [
    { name: 'Ignore', way: 'Ignore', inPool: withoutResult },
    { name: 'Reject', way: 'Reject', detail: false, inPool: failed('Reject') },
    { name: 'one Retry', way: 'Retry', times: 1, inPool: succeeded(2) },
    { name: 'Retry each time', way: 'Retry', inPool: failed('MaxRetriesExceededError', { runs: 4 }) },
    { name: 'one requeue', ...requeue, times: 1, inPool: succeeded(2), native: withoutResult },
  ];
}

function byManyRequeues(): readonly EndingRow[] {
  const requeue = { way: 'Reject', detail: true };
  return [
    {
      name: 'a requeue each time',
      ...requeue,
      native: withoutResult,
      inPool: failed('Reject', { runs: 20, letters: ['Poison'] }),
    },
    { name: 'many requeues, late', task: 'late without limit', ...requeue, inPool: succeeded(26) },
  ];
}

function byTimeLimits(pool: PoolType): readonly EndingRow[] {
  const unlimited = { way: 'sleep', detail: TOO_LONG, inPool: succeeded() };
  const limited = { way: 'sleep', detail: FOR_EVER };
  const soft = { name: 'the soft time limit', task: 'soft limit' };
  const hard = { name: 'the hard time limit', task: 'hard limit' };
  const softRow = {
    ...soft,
    ...(pool === 'prefork' || pool === 'asyncio' ? { ...limited, inPool: failed('SoftTimeLimitExceeded') } : unlimited),
  };
  if (!['prefork', 'gevent', 'asyncio'].includes(pool)) return [softRow, { ...hard, ...unlimited }];
  // Prefork reports the limit twice. For a task that goes back, Celery itself calls the errback once each time.
  const errbacks = pool === 'prefork' ? 2 : 1;
  const inPool = failed('TimeLimitExceeded', { errbacks });
  return [
    softRow,
    { ...hard, ...limited, inPool },
    { name: 'the hard time limit, unacknowledged', task: 'early', ...limited, inPool },
    {
      name: 'the hard time limit, unacknowledged and late',
      task: 'late',
      ...limited,
      times: 4,
      inPool: { ...inPool, runs: 3, errbacks: errbacks + 2, letters: ['Poison'] },
      native: { ...succeeded(5), errbacks: 4 },
    },
  ];
}

function byRevokes(pool: PoolType): readonly EndingRow[] {
  const canTerminate = pool !== 'threads' && pool !== 'solo';
  return [
    { name: 'a revoke while it runs', way: 'revoke itself', detail: 1, inPool: succeeded() },
    {
      name: 'a revoke with terminate',
      way: 'terminate itself',
      ...(canTerminate ? { detail: FOR_EVER, inPool: revoked(1) } : { detail: 1, inPool: succeeded() }),
    },
  ];
}

function byKilledProcesses(): readonly EndingRow[] {
  const way = 'kill process';
  return [
    { name: 'a killed process', way, inPool: failed('WorkerLostError') },
    { name: 'a killed process, rejected', task: 'early without limit', way, inPool: failed('WorkerLostError') },
    {
      name: 'a killed process, rejected and late',
      task: 'late without limit',
      way,
      times: 3,
      inPool: failed('PoisonMessage', { runs: 3, letters: ['Poison'] }),
      native: succeeded(4),
    },
    {
      name: 'sys.exit, rejected and late',
      task: 'late without limit',
      way: 'sys.exit',
      times: 3,
      inPool: failed('PoisonMessage', { runs: 3, letters: ['Poison'] }),
      native: succeeded(4),
    },
    { name: 'one killed process, retried', task: 'retries if lost', way, times: 1, inPool: succeeded(2) },
    { name: 'killed processes, retried', task: 'retries if lost', way, inPool: failed('WorkerLostError', { runs: 2 }) },
  ];
}
