// Cost accounting for one chunk of workers' reports of task starts and ends: charges the time of pods' worker slots and
// GPUs to runs and pools, and returns the Redis commands that update the totals. The caller commits them together with
// its other writes.
import { attemptRetention } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { chargeGpuUse } from '#core/reports/cost/charge-gpu-use.ts';
import { chargeIdleTime, withLastSeen, type IdleChargeContext } from '#core/reports/cost/charge-idle.ts';
import { chargeWork, type WorkChargeContext, type PodWork } from '#core/reports/cost/charge-work.ts';
import { addPoolUsage, Charges, emptyPoolUsage } from '#core/reports/cost/charges.ts';
import { costLimits, dayMs, dayOf } from '#core/reports/cost/cost-limits.ts';
import { openAccount, type PodAccount } from '#core/reports/cost/pod-account.ts';
import { packRunCost, withCharges, type RunCost } from '#core/reports/cost/run-cost.ts';
import type { RedisWrite } from '../attempts/attempt-event-reader.ts';
import type { ScriptArgument } from '../redis/redis-script.ts';
import type { CostStore } from './cost-store.ts';

/** What the operator knows about the pods and runs of one namespace. */
export interface CostContext extends Omit<IdleChargeContext & WorkChargeContext, 'charges' | 'nowMs'> {
  readonly kept: CostStore;
  /** The pods whose idle time is to be charged. With `isAll`, that of every pod with an account is charged too. */
  readonly idle?: { readonly pods: readonly string[]; readonly isAll: boolean } | undefined;
  /** The operator's last known cost of a run. It is used if Redis no longer has the run. */
  readonly rememberedOf: (run: string) => RunCost | undefined;
  /** How many ended runs the history keeps, and for how long. */
  readonly history: { readonly maxRuns: number; readonly maxAgeMs: number };
}

export interface AggregatedCost {
  readonly charges: Charges;
  /** The new totals of the runs that were charged. */
  readonly runs: ReadonlyMap<string, RunCost>;
  /** The pod accounts that have changed. Undefined marks one that is deleted. */
  readonly accounts: ReadonlyMap<string, PodAccount | undefined>;
  readonly idle: CostContext['idle'];
}

const unknownPod = { pool: '', slots: 0, gpus: 0, gpusPerTask: 0 };
/** Lua can pass only a few thousand arguments to a command. An even number keeps pairs together. */
const maxArgsPerCommand = 1_000;
const minRetainedRuns = 1_000;

/** Charges the work of one pass, given by pod name. Appends to `writes`, and writes nothing itself. */
export async function aggregateCost(
  context: CostContext,
  works: ReadonlyMap<string, PodWork>,
  { nowMs, maxAgeMs, writes }: Omit<PassState, 'charges'>,
): Promise<AggregatedCost> {
  const charges = new Charges();
  const accounts = await chargePods({ ...context, charges, nowMs }, works);
  const key = context.kept.keyOf('pods');
  const updated = [] as string[];
  const dropped = [] as string[];
  for (const [pod, account] of accounts) {
    if (account === undefined) dropped.push(pod);
    else updated.push(pod, JSON.stringify(account));
  }
  writes.push(...splitCommand('HSET', key, updated), ...splitCommand('HDEL', key, dropped), [
    'PEXPIRE',
    key,
    attemptRetention.ageMs,
  ]);
  const pass = { charges, nowMs, maxAgeMs, writes };
  const [runs] = await Promise.all([addToRuns(context, pass), addToPools(context, pass)]);
  return { charges, runs, accounts, idle: context.idle };
}

async function chargePods(
  context: CostContext & IdleChargeContext & WorkChargeContext,
  works: ReadonlyMap<string, PodWork>,
): Promise<ReadonlyMap<string, PodAccount | undefined>> {
  const { kept, idle: { pods, isAll } = { pods: [], isAll: false } } = context;
  const stored = await kept.accounts(isAll ? undefined : [...new Set([...works.keys(), ...pods])]);
  const changed = new Map<string, PodAccount | undefined>();
  const accountOf = (name: string): PodAccount => {
    const pod = context.podNamed(name);
    return changed.get(name) ?? stored.get(name) ?? openAccount(pod ?? unknownPod, pod?.sinceMs ?? 0);
  };
  for (const [name, work] of works)
    changed.set(name, withLastSeen(name, chargeWork(accountOf(name), work, context), context));
  for (const [name, work] of works)
    if (context.podNamed(name)?.sharesGpus !== true) chargeGpuUse(work, accountOf(name).pool, context.charges);
  const idleCandidates = isAll ? [...stored.keys(), ...pods] : pods;
  for (const [name, account] of chargeIdleTime(new Map(idleCandidates.map((name) => [name, accountOf(name)])), context))
    changed.set(name, account);
  return changed;
}

interface PassState {
  readonly charges: Charges;
  readonly nowMs: number;
  readonly maxAgeMs: number;
  readonly writes: RedisWrite[];
}

async function addToRuns(context: CostContext, pass: PassState): Promise<Map<string, RunCost>> {
  const { charges, nowMs, maxAgeMs, writes } = pass;
  const { kept, history, rememberedOf, isLive } = context;
  const runs = new Map<string, RunCost>();
  if (charges.runs.size === 0) return runs;
  // Twice as many as the history keeps, because it lacks the runs that were deleted before they ended.
  const maxRetained = Math.max(minRetainedRuns, 2 * history.maxRuns);
  // The age of a past run counts from its end, which may come well after its last charge.
  const oldestMs = nowMs - 2 * maxAgeMs;
  const [before, surplus] = await Promise.all([
    kept.runs([...charges.runs.keys()]),
    kept.surplusRuns(maxRetained, oldestMs),
  ]);
  const texts = [] as string[];
  const times = [] as string[];
  const dropped = [] as string[];
  const score = String(nowMs);
  for (const [run, steps] of charges.runs) {
    const cost = withCharges(before.get(run) ?? rememberedOf(run), steps);
    runs.set(run, cost);
    texts.push(run, packRunCost(cost));
    times.push(score, run);
  }
  for (const run of surplus) {
    if (isLive(run)) times.push(score, run);
    else if (!runs.has(run)) dropped.push(run);
  }
  const hash = kept.keyOf('runs');
  const order = kept.keyOf('order');
  writes.push(...splitCommand('HSET', hash, texts), ...splitCommand('ZADD', order, times));
  writes.push(...splitCommand('HDEL', hash, dropped), ...splitCommand('ZREM', order, dropped));
  for (const key of [hash, order])
    writes.push(['PEXPIRE', key, Math.ceil(Math.max(attemptRetention.ageMs, history.maxAgeMs))]);
  return runs;
}

async function addToPools({ kept }: CostContext, { charges, nowMs, writes }: PassState): Promise<void> {
  if (charges.pools.size === 0) return;
  const day = dayOf(nowMs);
  const before = await kept.pools(day, [...charges.pools.keys()]);
  const fields = [...charges.pools].flatMap(([pool, use]) => [
    pool,
    JSON.stringify(addPoolUsage(before.get(pool) ?? emptyPoolUsage(), use)),
  ]);
  writes.push(...splitCommand('HSET', kept.keyOf(day), fields), ['PEXPIRE', kept.keyOf(day), costLimits.days * dayMs]);
}

function splitCommand(command: string, key: string, args: readonly ScriptArgument[]): readonly RedisWrite[] {
  const parts: RedisWrite[] = [];
  for (let at = 0; at < args.length; at += maxArgsPerCommand)
    parts.push([command, key, ...args.slice(at, at + maxArgsPerCommand)]);
  return parts;
}
