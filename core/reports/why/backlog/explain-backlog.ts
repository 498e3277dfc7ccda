// Combines the constraint that holds the tasks of a queue back, such as a full pool or a limit, with the operator's
// diagnoses of what uses up that capacity. More pods or a higher limit are advised only if no task is to blame.
import { secondsToDrain } from '#core/queues/contents/waiting/expected-wait.ts';
import { isTrend, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { observationMs } from './backlog-trend.ts';
import { describeDiagnosis } from './describe-diagnosis.ts';
import { significantPercent } from './diagnoses-in-status.ts';
import { valueStoreProblem } from '../queues/queue-trouble.ts';
import { waitingIn, type Cause, type CauseName, type ObservedQueue, type WhyContext } from '../why.ts';

export interface BacklogExplanation {
  /** The findings that cause the backlog, the largest first. */
  readonly culprits: readonly Cause[];
  /** The findings that do not. */
  readonly notes: readonly Cause[];
  /** The first culprit, or else the constraint with what is known about the backlog. */
  readonly main: Cause;
}

/** With these constraints, tasks wait for a slot. */
const slotConstraints: ReadonlySet<CauseName> = new Set([
  'PoolTooSmall',
  'SlotsBusy',
  'PoolCannotGrow',
  'WorkerRestarts',
  'Backlog',
]);

export function waitsForSlot({ cause }: Cause): boolean {
  return slotConstraints.has(cause);
}

export function explainBacklog(queue: ObservedQueue, constraint: Cause): BacklogExplanation {
  const diagnoses = queue.status?.diagnoses ?? [];
  const trend = diagnoses.find(isTrend);
  const findings = diagnoses.filter((each) => !isTrend(each));
  const blamed = (waitingIn(queue) ?? 0) > 0 ? blamedOf(findings, trend, constraint, queue) : [];
  // The tasks of one key also pile up behind a task that hangs or is retried.
  const others = findings.filter(
    (each) => !blamed.includes(each) && (each.cause !== 'KeyBurst' || !blamed.some(isStuck)),
  );
  const describe = (diagnosis: Diagnosis): readonly Cause[] => {
    const cause = describeFinding(diagnosis, queue);
    const root = [diagnosis.cause, diagnosis.pool ?? diagnosis.queue, diagnosis.pool ?? diagnosis.task].join(' ');
    return cause === undefined ? [] : [{ ...cause, root }];
  };
  const culprits = blamed.flatMap(describe).map((cause) => withConstraint(cause, constraint));
  const addsToCulprit = trend?.cause === 'Burst' && waitsForSlot(constraint) && blamed.some(leavesCapacity);
  const notes = [...others, ...(addsToCulprit ? [trend] : [])].flatMap(describe);
  return { culprits, notes, main: culprits[0] ?? withTrend(constraint, trend, queue) };
}

/** A task that waits for an unavailable value store looks like one that hangs. */
function describeFinding(diagnosis: Diagnosis, queue: ObservedQueue): Cause | undefined {
  const store =
    diagnosis.cause === 'TaskOverdue' || diagnosis.cause === 'TaskRunsLong' ? valueStoreProblem(queue) : undefined;
  if (store === undefined) return describeDiagnosis(diagnosis, queue.metadata);
  const { task = '', taskIds: [id = ''] = [], since = '' } = diagnosis;
  const fact = `task ${task} ${id} has been running since ${since}, and may be waiting for the value store`;
  return { ...store, cause: diagnosis.cause as CauseName, sentence: `${fact}; ${store.sentence}` };
}

function isStuck({ cause }: Diagnosis): boolean {
  return cause === 'TaskOverdue' || cause === 'TaskRunsLong' || cause === 'RetryStorm';
}

function leavesCapacity({ cause, percentOfPool = 100 }: Diagnosis): boolean {
  return cause === 'TaskSlower' || (percentOfPool < 75 && cause !== 'Contention' && cause !== 'TaskLoop');
}

function blamedOf(
  findings: readonly Diagnosis[],
  trend: Diagnosis | undefined,
  constraint: Cause,
  queue: ObservedQueue,
): readonly Diagnosis[] {
  // Slots are free, and in a healthy queue a few tasks wait for a moment too.
  if (constraint.cause === 'Backlog' && trend?.cause === 'Undetermined' && trend.percentOfPool === undefined) return [];
  // A pool that works at full load is somewhat slower, because its tasks compete for CPU and for what they call.
  const isDueToBurst = ({ cause, release, runMs = 0, usualMs = 0 }: Diagnosis): boolean =>
    trend?.cause === 'Burst' && cause === 'TaskSlower' && release === undefined && runMs < 2 * usualMs;
  const blamed = findings.filter(
    (each) => !isDueToBurst(each) && !isBystander(each, trend, queue) && usesUp(each, constraint, queue),
  );
  if (!waitsForSlot(constraint) || constraint.cause === 'Backlog') return blamed;
  if (blamed.length > 0) return blamed;
  const long = findings.filter(({ cause }) => cause === 'TaskRunsLong');
  if (long.reduce((sum, { percentOfPool = 0 }) => sum + percentOfPool, 0) >= 50) return long;
  return findings.filter(({ cause }) => cause === 'KeyBurst');
}

/** While slots are idle, a task of another queue delays nothing, however large its share of the used slot time is. */
function isBystander(finding: Diagnosis, trend: Diagnosis | undefined, { metadata }: ObservedQueue): boolean {
  const areSlotsIdle = trend?.cause === 'Undetermined' && trend.percentOfPool !== undefined;
  return areSlotsIdle && finding.queue !== metadata.name && finding.cause !== 'OutOfMemory';
}

/** Whether a finding uses up much of what the constraint limits. */
function usesUp(diagnosis: Diagnosis, constraint: Cause, queue: ObservedQueue): boolean {
  const { cause, percentOfPool = 0, percentOfQueue } = diagnosis;
  if (cause === 'TaskRunsLong') return false;
  if (waitsForSlot(constraint)) return percentOfPool >= significantPercent;
  const limit = limitOf(constraint, queue);
  if (percentOfQueue === undefined || limit === undefined) return false;
  const isLarge = percentOfQueue >= significantPercent;
  if (limit === 'Starts') return cause === 'RetryStorm' && isLarge;
  // One hung task stops its whole key.
  return isLarge || (limit === 'Keys' && cause === 'TaskOverdue');
}

/** What a limit counts: tasks that start, tasks that run, or the running tasks of each key. */
function limitOf(
  { cause }: Cause,
  { spec: { perKey, unique } }: ObservedQueue,
): 'Starts' | 'Permits' | 'Keys' | undefined {
  if (cause === 'KeyLimit' || cause === 'EqualCall')
    return (perKey?.maxInFlight ?? unique) === undefined ? 'Starts' : 'Keys';
  if (cause === 'MaxInFlight') return 'Permits';
  return cause === 'RateLimit' || cause === 'Throttled' ? 'Starts' : undefined;
}

/** Names the limit as a fact, without the advice to raise it. */
function withConstraint(culprit: Cause, constraint: Cause): Cause {
  if (culprit.cause === 'TaskRunsLong') {
    const { pool: _, ...advice } = constraint;
    return { ...culprit, others: [{ ...advice, sentence: `if that running time is normal, ${advice.sentence}` }] };
  }
  if (waitsForSlot(constraint)) return culprit;
  return { ...culprit, sentence: `${culprit.sentence}; ${constraint.fact ?? constraint.sentence}` };
}

/** A backlog that is gone within this time needs no more pods. */
const shortDrainSeconds = 600;

/** Contention shows only once the number of pods has changed. */
const assumption = 'this assumes that the tasks do not wait for a shared resource, such as a lock or a database';

function withTrend(constraint: Cause, trend: Diagnosis | undefined, queue: ObservedQueue): Cause {
  if (constraint.cause !== 'PoolTooSmall' || trend === undefined) return constraint;
  const { pool = '', sentence } = constraint;
  const full = `WorkerPool ${pool} is at its maximum size`;
  const found = describeDiagnosis(trend, queue.metadata);
  if (found === undefined)
    return trend.cause === 'Draining' && drainsSoon(queue)
      ? { cause: 'Backlog', pool, sentence: `${full}, but the backlog is shrinking${ratesText(queue, trend)}` }
      : { ...constraint, sentence: `${sentence}${ratesText(queue, trend)}; ${assumption}` };
  if (found.cause === 'Undetermined') return { ...found, pool, sentence: `${full}, and ${found.sentence}` };
  return {
    ...constraint,
    ...found,
    sentence: `${found.sentence}; ${full}, and more pods would finish the burst sooner; ${assumption}`,
  };
}

function drainsSoon(queue: ObservedQueue): boolean {
  return (secondsToDrain(waitingIn(queue) ?? 0, queue) ?? Infinity) <= shortDrainSeconds;
}

function ratesText({ status: { rateIn, rateOut } = {} }: ObservedQueue, { count, total }: Diagnosis): string {
  if (rateIn !== undefined && rateOut !== undefined) return ` (tasks arrive at ${rateIn}, and start at ${rateOut})`;
  if (count === undefined || total === undefined) return '';
  return ` (the backlog went from ${total} to ${count} tasks in about ${observationMs / 1_000} seconds)`;
}

/** Explains the first of these running tasks that the operator has found to run unusually long. */
export function longTaskAmong(ids: readonly (string | undefined)[], { queues = [] }: WhyContext): Cause | undefined {
  const explained = queues.flatMap((observed) =>
    (observed.status?.diagnoses ?? []).flatMap((diagnosis) => {
      const { queue, taskIds = [], count = 0 } = diagnosis;
      const id = queue === observed.metadata.name ? taskIds.find((each) => ids.includes(each)) : undefined;
      const cause = id === undefined ? undefined : describeFinding(diagnosis, observed);
      if (cause === undefined || id === taskIds[0]) return cause ?? [];
      // The times in a diagnosis are those of its oldest task.
      return {
        ...cause,
        sentence: `task ${id} is one of ${count} that run unusually long; the oldest, ${cause.sentence}`,
      };
    }),
  );
  return explained[0];
}
