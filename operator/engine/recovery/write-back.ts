// Writes a recovered run back to Redis after data loss, under this operator's fencing token, and counts the tasks that
// must be repeated.
import { shardOf } from '#core/base/task-id.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { RecoveredRun } from '#core/runs/workflow/recovery/recover.ts';
import { RunStoreUnavailable, type RunKey } from '#io/runs/run-store.ts';
import { maxShardTakeovers } from './find-or-create-run.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { Shards } from '../ports/shards.ts';

/**
 * How often a run was written back after Redis had lost data, and how many tasks were republished or rerun as a result.
 */
export interface Losses {
  readonly times: number;
  readonly sentAgain: number;
  readonly runAgain: number;
}

export const noLosses: Losses = { times: 0, sentAgain: 0, runAgain: 0 };

export function addLosses(one: Losses, other: Losses): Losses {
  return {
    times: one.times + other.times,
    sentAgain: one.sentAgain + other.sentAgain,
    runAgain: one.runAgain + other.runAgain,
  };
}

/**
 * The run as it is stored now, and what was lost. If the store had something newer, that is used, and nothing counts as
 * lost.
 */
export interface WrittenBack {
  readonly stored: StoredRun;
  readonly losses: Losses;
}

/**
 * Whether a recovery must wait, because the operator is cut off from the API server. A successor may have restored the
 * run already, and Redis may have lost the tokens that would show that. `isLoss` is false if the run is only to be
 * rewritten for a new round.
 */
export function postponesRecovery({ fencing }: Pick<RunPorts, 'fencing'>, isLoss: boolean): boolean {
  if (fencing?.isCutOff() !== true) return false;
  if (isLoss) fencing.onDataLoss();
  return true;
}

/**
 * If another operator took the shard, this one retakes it while it leads; otherwise the result is `AnotherLeads`.
 * Throws `RunStoreUnavailable`, also when two operators that both believe they lead keep taking the shard from each
 * other.
 */
export async function writeBack(
  run: RunKey,
  { run: stored, sentAgain, runAgain, isAsked }: RecoveredRun,
  { store, shards, log, isLeading }: Pick<RunPorts, 'store' | 'log' | 'isLeading'> & { readonly shards: Shards },
): Promise<WrittenBack | 'AnotherLeads'> {
  const shard = shardOf(run.run48);
  for (let attempt = 0; attempt < maxShardTakeovers; attempt += 1) {
    const reply = await store.restore(run, { ...stored, fence: shards.fence(shard) });
    if (reply.ok && isAsked) return { stored, losses: noLosses };
    if (reply.ok) {
      log.warn(
        { workflow: run.uid, round: stored.head.round, sentAgain, runAgain },
        'restored the state of a run after Redis lost data',
      );
      return { stored, losses: { times: 1, sentAgain, runAgain } };
    }
    if (reply.refusal === 'StaleRev') return { stored: reply.stored, losses: noLosses };
    if (!isLeading()) return 'AnotherLeads';
    await shards.take(shard);
    if (!isLeading()) return 'AnotherLeads';
  }
  throw new RunStoreUnavailable(`another operator took over shard ${shard} each time that this operator reclaimed it`);
}
