// Aggregates the attempt events (workers' reports of task starts and ends) of one namespace into running attempts per
// worker, per-task profiles, failure groups, counts over time and costs. It only reads Redis and returns the commands
// to run; `aggregation-pass.ts` commits them atomically.
import {
  isFailure,
  isRetryOfStep,
  recentFailureGroups,
  withFailures,
} from '#core/tasks/attempts/aggregate/failure-groups.ts';
import { trackWorker, type ClusterFacts, type TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { attemptRetention, bucketStartOf, type RingName } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { abandonedRetentionMs, classifyEnds } from '#core/tasks/attempts/aggregate/late-ends.ts';
import { attemptName, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { LivenessVerdict } from '#core/tasks/attempts/aggregate/unresponsive-worker.ts';
import { addTally, emptyTally } from '#core/tasks/attempts/aggregate/tally.ts';
import { groupByTaskName, withAttempts } from '#core/tasks/attempts/aggregate/task-profile.ts';
import { ringEntriesOf, tallyByBuckets, type RingEntry } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import { podNameOf, type AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import type { PodWork } from '#core/reports/cost/charge-work.ts';
import { aggregateCost, type CostContext, type AggregatedCost } from '../cost/aggregate-cost.ts';
import type { AttemptStatsStore } from './attempt-stats-store.ts';
import { ringWrite, type RedisWrite } from './attempt-event-reader.ts';

export interface NamespaceAggregationContext {
  readonly kept: AttemptStatsStore;
  readonly cluster: ClusterFacts;
  /** Decides what has become of a worker that wrote no events. Set only when such workers are to be checked. */
  readonly judge?: ((worker: TrackedWorker) => LivenessVerdict | undefined) | undefined;
  /** Without it, costs are not accounted. */
  readonly cost?: CostContext | undefined;
}

const rings: readonly RingName[] = ['succeeded', 'others', 'tracebacks'];
const pruneIntervalMs = 3_600_000;

type AttemptsByTask = ReadonlyMap<string, readonly EndedAttempt[]>;

interface Aggregation {
  readonly kept: AttemptStatsStore;
  readonly nowMs: number;
  readonly maxAgeMs: number;
  readonly writes: RedisWrite[];
  readonly ended: EndedAttempt[];
  /** Late end events of attempts that were already counted as lost. They are listed, but not counted again. */
  readonly late: EndedAttempt[];
  readonly tracebacks: Map<string, string>;
  /** By pod name. */
  readonly works: Map<string, PodWork>;
}

/** Returns the Redis commands that apply the event batches of one namespace. It writes nothing itself. */
export async function aggregateNamespace(
  namespace: NamespaceAggregationContext,
  batches: readonly AttemptEventBatch[],
  time: Pick<Aggregation, 'nowMs' | 'maxAgeMs'>,
): Promise<{
  readonly writes: readonly RedisWrite[];
  readonly byName: AttemptsByTask;
  readonly cost: AggregatedCost | undefined;
}> {
  const { kept } = namespace;
  const aggregation: Aggregation = {
    kept,
    ...time,
    writes: [],
    ended: [],
    late: [],
    tracebacks: new Map(),
    works: new Map(),
  };
  const { writes, works } = aggregation;
  await trackWorkers(aggregation, namespace, batches);
  writes.push(['PEXPIRE', kept.keyOf('workers'), attemptRetention.ageMs]);
  const [byName, cost] = await Promise.all([
    addEnded(aggregation),
    namespace.cost && aggregateCost(namespace.cost, works, aggregation),
  ]);
  return { writes, byName, cost };
}

async function addEnded(aggregation: Aggregation): Promise<AttemptsByTask> {
  const { kept, nowMs, writes, ended, late } = aggregation;
  if (ended.length + late.length === 0) return new Map();
  const seenAtMs = await kept.names();
  // Pruning comes first, so that the later writes of this pass override it.
  if (Math.max(...seenAtMs.values()) < bucketStartOf(nowMs, pruneIntervalMs)) await pruneExpired(aggregation);
  const { byName, dropped } = groupByTaskName(ended, seenAtMs, nowMs);
  for (const name of dropped) {
    writes.push(['ZREM', kept.keyOf('names'), name]);
    writes.push(['HDEL', kept.keyOf('profiles'), name], ['HDEL', kept.keyOf('failures'), name]);
  }
  await Promise.all([
    addToProfiles(aggregation, byName),
    addToFailures(aggregation, byName),
    addToTimeBuckets(aggregation, byName),
  ]);
  addToRings(aggregation);
  for (const part of ['names', 'profiles', 'failures', 'sizes', ...rings] as const)
    writes.push(['PEXPIRE', kept.keyOf(part), Math.min(aggregation.maxAgeMs, attemptRetention.ageMs)]);
  return byName;
}

async function trackWorkers(
  aggregation: Aggregation,
  { cluster, judge }: NamespaceAggregationContext,
  batches: readonly AttemptEventBatch[],
): Promise<void> {
  const { kept, nowMs, tracebacks, works } = aggregation;
  const byPod = Map.groupBy(batches, ({ worker }) => podNameOf(worker));
  const known = await kept.read('workers', judge === undefined ? [...byPod.keys()] : undefined);
  const verdicts = new Map<string, LivenessVerdict>();
  for (const [pod, podBatches] of byPod) {
    const followed = trackWorker(known.get(pod), podBatches as [AttemptEventBatch], { cluster, nowMs });
    verdicts.set(pod, followed);
    for (const [name, text] of followed.tracebacks) tracebacks.set(name, text);
  }
  for (const [pod, worker] of known) {
    const verdict = byPod.has(pod) ? undefined : judge?.(worker);
    if (verdict !== undefined) verdicts.set(pod, verdict);
  }
  await storeWorkers(aggregation, verdicts, known);
  for (const [pod, { worker, ended }] of verdicts)
    works.set(pod, { before: known.get(pod), batches: byPod.get(pod) ?? [], ...runningOf(worker), ended });
}

const runningOf = (worker: TrackedWorker | undefined) => ({ at: worker?.at, running: worker?.running ?? [] });

async function storeWorkers(
  aggregation: Aggregation,
  verdicts: ReadonlyMap<string, LivenessVerdict>,
  known: ReadonlyMap<string, TrackedWorker>,
): Promise<void> {
  // An unknown worker may have been removed when its attempts were declared lost.
  const mayHaveLostAttempts = [...verdicts.keys()].filter(
    (pod) => !known.has(pod) || known.get(pod)?.hasGivenUp === true,
  );
  const reading = mayHaveLostAttempts.map(async (pod) => [pod, await aggregation.kept.lostAttemptsIn(pod)] as const);
  const abandoned = new Map(await Promise.all(reading));
  for (const [pod, verdict] of verdicts) {
    storeWorker(aggregation, pod, verdict, abandoned.get(pod) ?? []);
    aggregation.late.push(...(verdict.explained ?? []));
  }
}

/** `before`: the attempts of the pod that earlier passes declared lost. */
function storeWorker(
  aggregation: Aggregation,
  pod: string,
  { worker, ended }: LivenessVerdict,
  before: readonly string[],
): void {
  const { kept, writes } = aggregation;
  const { first, late, abandoned } = classifyEnds(ended, before);
  for (const attempt of first) aggregation.ended.push(attempt);
  for (const attempt of late) aggregation.late.push(attempt);
  for (const name of abandoned) writes.push(['SADD', kept.lostAttemptsKeyOf(pod), name]);
  if (abandoned.length > 0) writes.push(['PEXPIRE', kept.lostAttemptsKeyOf(pod), abandonedRetentionMs]);
  const next = worker && { ...worker, hasGivenUp: before.length + abandoned.length > 0 ? true : undefined };
  const key = kept.keyOf('workers');
  writes.push(next === undefined ? ['HDEL', key, pod] : ['HSET', key, pod, JSON.stringify(next)]);
}

/**
 * Errors and tracebacks may quote user data, so they must expire even while other tasks succeed and renew the keys'
 * TTL.
 */
async function pruneExpired(aggregation: Aggregation): Promise<void> {
  const { kept, nowMs, writes } = aggregation;
  for (const name of rings) addToRing(aggregation, name, undefined);
  for (const [name, before] of await kept.read('failures')) {
    const groups = recentFailureGroups(before, nowMs);
    if (groups.length < before.length) writes.push(['HSET', kept.keyOf('failures'), name, JSON.stringify(groups)]);
  }
}

function addToRing({ kept, nowMs, maxAgeMs, writes }: Aggregation, name: RingName, entry: RingEntry | undefined): void {
  const ring = { key: kept.keyOf(name), sizes: kept.keyOf('sizes'), name };
  writes.push(ringWrite(ring, entry, nowMs - Math.min(maxAgeMs, attemptRetention.ageMs)));
}

async function addToProfiles({ kept, nowMs, writes }: Aggregation, byName: AttemptsByTask): Promise<void> {
  const before = await kept.read('profiles', [...byName.keys()]);
  for (const [name, attempts] of byName) {
    writes.push(['HSET', kept.keyOf('profiles'), name, JSON.stringify(withAttempts(before.get(name), attempts))]);
    writes.push(['ZADD', kept.keyOf('names'), nowMs, name]);
  }
}

async function addToFailures({ kept, nowMs, writes, tracebacks }: Aggregation, byName: AttemptsByTask): Promise<void> {
  const failing = [...byName.keys()].filter((name) =>
    byName.get(name)?.some((each) => isFailure(each) || isRetryOfStep(each)),
  );
  const before = await kept.read('failures', failing);
  for (const name of failing) {
    const groups = withFailures(before.get(name) ?? [], byName.get(name) ?? [], { tracebacks, nowMs });
    writes.push(['HSET', kept.keyOf('failures'), name, JSON.stringify(groups)]);
  }
}

async function addToTimeBuckets({ kept, nowMs, maxAgeMs, writes }: Aggregation, byName: AttemptsByTask): Promise<void> {
  const adding = tallyByBuckets(byName, nowMs, maxAgeMs).map(async (step) => {
    const before = await kept.tallies(step, [...step.byName.keys()]);
    const fields = [...step.byName].flatMap(([name, tally]) => [
      name,
      JSON.stringify(addTally(before.get(name) ?? emptyTally(), tally)),
    ]);
    writes.push(['HSET', kept.keyOf(step), ...fields], ['PEXPIRE', kept.keyOf(step), step.keptMs]);
  });
  await Promise.all(adding);
}

function addToRings(aggregation: Aggregation): void {
  const { ended: first, late, tracebacks } = aggregation;
  const ended = first.concat(late);
  const add = (name: RingName, entries: readonly RingEntry[]): void => {
    for (const entry of entries) addToRing(aggregation, name, entry);
  };
  // A flood of deduplicated calls must not push failures out of their ring buffer.
  const isSuccess = ({ state }: EndedAttempt): boolean => state === 'Succeeded' || state === 'Merged';
  const others = ended.filter((each) => !isSuccess(each));
  add('succeeded', ringEntriesOf(ended.filter(isSuccess)));
  add('others', ringEntriesOf(others));
  for (const attempt of others) {
    const name = attemptName(attempt);
    const traceback = tracebacks.get(name);
    if (traceback !== undefined) add('tracebacks', [{ atMs: attempt.endedAtMs, text: `${name}\n${traceback}` }]);
  }
}
