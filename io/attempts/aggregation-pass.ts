// One pass of the operator's aggregator: takes the oldest batches from the Redis list of attempt events (workers'
// reports of task starts and ends), aggregates them by namespace, and commits all writes atomically. It also records
// gaps, the periods for which events were lost.
import { withGaps, type RecordGap } from '#core/tasks/attempts/aggregate/record-gaps.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { decodeEventBatch, type AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import type { CostContext, AggregatedCost } from '../cost/aggregate-cost.ts';
import { aggregateNamespace, type NamespaceAggregationContext } from './aggregate-namespace.ts';
import type { AttemptEventReader, EventChunk, RedisWrite } from './attempt-event-reader.ts';

export interface AggregationPassContext {
  /** Returns undefined if the batch's namespace is unknown, or may not use this event list. */
  readonly namespaceOf: (batch: AttemptEventBatch) => string | undefined;
  readonly open: (namespace: string) => Promise<NamespaceAggregationContext>;
  /** The namespaces in which to check workers that wrote no events. Applies only if this pass empties the list. */
  readonly swept?: readonly string[];
  /** The pods whose idle time is to be charged, by namespace. Applies only if this pass empties the list. */
  readonly idle?: ReadonlyMap<string, CostContext['idle']>;
  readonly nowMs: number;
  /** Shortens the lifetime of attempts, their counts, and the costs of runs. */
  readonly maxAgeMs?: number | undefined;
}

export interface AggregationPassResult {
  readonly hasMore: boolean;
  /** The attempts that this pass counted, by namespace and task name. Empty if another reader committed them first. */
  readonly ended: ReadonlyMap<string, ReadonlyMap<string, readonly EndedAttempt[]>>;
  /** The costs that this pass charged, by namespace. Also empty if another reader was first. */
  readonly costs: ReadonlyMap<string, AggregatedCost>;
  readonly gaps: readonly RecordGap[];
}

/** Aggregates the oldest event batches into the statistics of their namespaces, all or nothing. */
export async function runAggregationPass(
  reader: AttemptEventReader,
  context: AggregationPassContext,
): Promise<AggregationPassResult> {
  const { namespaceOf, nowMs, maxAgeMs } = context;
  const chunk = await reader.take();
  const { hasMore } = chunk;
  const batches = chunk.batches.map(decodeEventBatch);
  const byNamespace = Map.groupBy(batches, (batch) => batch && namespaceOf(batch));
  const postponed = hasMore || chunk.isRepeated ? { swept: [], idle: new Map() } : {};
  const { writes, ended, costs } = await aggregateNamespaces(byNamespace, { ...context, ...postponed });
  const span = spanOf(batches, nowMs);
  const gaps = gapsOf(chunk, byNamespace, span);
  const { sinceMs, gaps: known } = chunk.progress ?? { sinceMs: span.firstMs, gaps: [] };
  const progress = { sinceMs, readUntilMs: span.lastMs, gaps: withGaps(known, gaps, nowMs), maxAgeMs };
  const isCommitted = await reader.finish(chunk, progress, writes);
  return isCommitted ? { hasMore, ended, costs, gaps } : { hasMore, ended: new Map(), costs: new Map(), gaps: [] };
}

async function aggregateNamespaces(
  byNamespace: ReadonlyMap<string | undefined, readonly (AttemptEventBatch | undefined)[]>,
  { open, swept = [], idle = new Map(), nowMs, maxAgeMs = Infinity }: AggregationPassContext,
): Promise<Pick<AggregationPassResult, 'ended' | 'costs'> & { readonly writes: readonly RedisWrite[] }> {
  const ended = new Map<string, ReadonlyMap<string, readonly EndedAttempt[]>>();
  const costs = new Map<string, AggregatedCost>();
  let writes: readonly RedisWrite[] = [];
  for (const name of new Set([...byNamespace.keys(), ...swept, ...idle.keys()])) {
    if (name === undefined) continue;
    const namespace = await open(name);
    const validBatches = (byNamespace.get(name) ?? []).filter((batch) => batch !== undefined);
    const judge = swept.includes(name) ? namespace.judge : undefined;
    const cost = namespace.cost && { ...namespace.cost, idle: idle.get(name) };
    const aggregated = await aggregateNamespace({ ...namespace, judge, cost }, validBatches, { nowMs, maxAgeMs });
    writes = writes.concat(aggregated.writes);
    ended.set(name, aggregated.byName);
    if (aggregated.cost !== undefined) costs.set(name, aggregated.cost);
  }
  return { writes, ended, costs };
}

/** When the first and the last batch were written. */
interface Span {
  readonly firstMs: number;
  readonly lastMs: number;
}

function spanOf(batches: readonly (AttemptEventBatch | undefined)[], nowMs: number): Span {
  const times = batches.flatMap((batch) => (batch === undefined ? [] : [Math.min(nowMs, timeOf(batch))]));
  return { firstMs: times[0] ?? nowMs, lastMs: times.at(-1) ?? nowMs };
}

function gapsOf(
  { isWhole, progress }: EventChunk,
  byNamespace: ReadonlyMap<string | undefined, readonly (AttemptEventBatch | undefined)[]>,
  { firstMs, lastMs }: Span,
): readonly RecordGap[] {
  const gaps: RecordGap[] = [];
  if (!isWhole && progress !== undefined)
    gaps.push({ cause: 'Overflow', fromMs: progress.readUntilMs, untilMs: firstMs, namespace: '' });
  if (byNamespace.has(undefined)) gaps.push({ cause: 'Unreadable', fromMs: firstMs, untilMs: lastMs, namespace: '' });
  for (const [namespace, batches] of byNamespace) {
    for (const batch of batches) {
      if (namespace !== undefined && batch?.lostSinceMs !== undefined)
        gaps.push({ cause: 'RedisAway', fromMs: batch.lostSinceMs, untilMs: batch.atMs, namespace });
    }
  }
  return gaps;
}

function timeOf({ atMs, notes: [first] }: AttemptEventBatch): number {
  return atMs || (first?.endedAtMs ?? first?.beganAtMs ?? Infinity);
}
