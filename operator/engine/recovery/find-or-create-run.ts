// The first step of starting or resuming a run: creates its state in Redis, or loads it if it exists, under this
// operator's fencing token.
import { run48Of, shardOf } from '#core/base/task-id.ts';
import { planVersion } from '#core/runs/canvas/plan.ts';
import type { BeginRequest, BeginResponse } from '#io/runs/run-store.ts';
import { NotBegun } from './not-begun.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import type { Shards } from '../ports/shards.ts';

/** A run as it is stored in its home. */
export type FoundRun = Extract<BeginResponse, { ok: true }>;

/**
 * Maximum number of times that one call takes a shard. Two operators that both believe they lead must not take it from
 * each other forever.
 */
export const maxShardTakeovers = 3;

/**
 * Returns undefined when the run must exist and does not. If another operator took the shard, this one retakes it while
 * it leads. Throws `RunStoreUnavailable`, and `NotBegun` when another operator leads.
 */
export async function findOrCreateRun(
  order: Omit<BeginRequest, 'planVersion' | 'fence'>,
  { store, shards, isLeading }: Pick<RunPorts, 'store' | 'isLeading'> & { readonly shards: Shards },
): Promise<FoundRun | undefined> {
  const shard = shardOf(run48Of(order.uid));
  for (let attempt = 0; attempt < maxShardTakeovers; attempt += 1) {
    const reply = await store.begin({ ...order, planVersion, fence: shards.fence(shard) });
    if (reply.ok) return reply;
    if (reply.refusal === 'HeadMissing') return undefined;
    if (!isLeading()) break;
    await shards.take(shard);
  }
  throw new NotBegun(`Workflow ${order.uid}: another operator is the leader`);
}
