// Implements `kubectl arpeggio why` for a WorkerPool: explains why it has the pods that it has, or none, and lists its
// problems.
import { beatTroubles, missedRuns } from './beat-trouble.ts';
import { causeIn } from './cause.ts';
import { describeCommand, doctorCommand } from './commands.ts';
import { queuesByName } from './look-up.ts';
import { withPredictions } from './pods-ahead.ts';
import { slotsText, startingPods } from './pool-room.ts';
import { chosenStops, faultCauses, tooOldWorkers } from './pool-stop.ts';
import { troubleOf } from './root.ts';
import { together, warningsOf, worstOf } from './together.ts';
import { behind, conditionOf, counted, tasksWait, waitingIn } from './why.ts';
import type { Cause, PoolSeen, Surroundings, Trouble, Why } from './why.ts';

/** The most serious cause comes first. */
export function whyPool(pool: PoolSeen, around: Surroundings = {}): Why {
  const troubles = poolTroubles(pool, around);
  const { metadata, status } = pool;
  const unseen = {
    sentence: `the operator has not looked at WorkerPool ${metadata.name} yet`,
    command: doctorCommand(metadata),
  };
  const why =
    worstOf(troubles) ??
    (status?.conditions === undefined
      ? unseen
      : (heldByQueue(pool, around) ?? withPredictions(poolWork(pool, around), pool, around)));
  return together([why, ...warningsOf(troubles)]);
}

/**
 * Returns the problems of the pool itself. It counts as too small only if that is why tasks of one of its queues wait.
 */
export function poolTroubles(pool: PoolSeen, around: Surroundings = {}): readonly Trouble[] {
  const stops = [...chosenStops(pool), ...faultCauses(pool, around), ...tooOldWorkers(pool)];
  const own = stops.map(({ root, ...cause }) => troubleOf(cause, root));
  const ofPods = own.length > 0 ? own : tooSmall(pool, around);
  return [...ofPods, ...beatTroubles(pool), ...unsafeSetting(pool), ...missedRuns(pool)];
}

function tooSmall(pool: PoolSeen, around: Surroundings): readonly Trouble[] {
  const small = waitsOf(pool, around).filter(({ cause }) => cause.cause === 'PoolTooSmall');
  const [first] = small;
  if (first === undefined) return [];
  const waiting = small.reduce((sum, each) => sum + each.waiting, 0);
  return [troubleOf(behind(tasksWait(waiting), first.cause), first.cause.sentence)];
}

const ofQueues: ReadonlySet<string> = new Set(['QueuePaused', 'RateLimit', 'MaxInFlight', 'KeyLimit', 'EqualCall']);

/** A paused or throttled queue creates no demand, so the pool itself sees no work. */
function heldByQueue(pool: PoolSeen, around: Surroundings): Why | undefined {
  const held = waitsOf(pool, around).find(({ cause }) => ofQueues.has(cause.cause));
  if (held === undefined) return undefined;
  const hasPods = (pool.status?.replicas ?? 0) > 0;
  const pods = hasPods ? poolWork(pool, around).sentence : `WorkerPool ${pool.metadata.name} has no pods`;
  return behind(`${pods}; ${held.waiting === 0 ? 'nothing is taken' : tasksWait(held.waiting)}`, held.cause);
}

/** Returns the pool's queues that have waiting tasks or are paused, with their causes. */
function waitsOf(pool: PoolSeen, around: Surroundings): readonly { readonly waiting: number; readonly cause: Cause }[] {
  const { queues = [], pools = [pool] } = around;
  return queuesByName(queues, pool.spec.queues).flatMap((queue) => {
    const waiting = waitingIn(queue) ?? 0;
    if (waiting === 0 && queue.spec.paused !== true) return [];
    const cause = causeIn(queue, { ...around, pools });
    return (cause.pool ?? pool.metadata.name) === pool.metadata.name ? [{ waiting, cause }] : [];
  });
}

function unsafeSetting(pool: PoolSeen): readonly Trouble[] {
  const { status = 'True', message: sentence = '' } = conditionOf(pool, 'SettingsSafe') ?? {};
  if (status === 'True') return [];
  const trouble = troubleOf({ sentence, command: describeCommand('workerpools', pool.metadata) });
  return [status === 'False' ? trouble : { ...trouble, level: 'Warning' }];
}

function poolWork(pool: PoolSeen, around: Surroundings): Why {
  const { name } = pool.metadata;
  const { replicas = 0, slots } = pool.status ?? {};
  if (replicas === 0) return { sentence: `there is no work for WorkerPool ${name}, so it has no pods` };
  const busy = slots === undefined ? '' : `, and ${slotsText(pool)}`;
  return (
    startingPods(pool, around) ?? { sentence: `WorkerPool ${name} works: ${counted(replicas, 'pod')} ready${busy}` }
  );
}
