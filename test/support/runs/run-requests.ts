// Builders for the arguments of `RunStore.advance` (requests, state slots and publishes), for tests of the run stores.
import type { JsonText } from '#core/base/json-text.ts';
import type { AdvanceRequest, Publish, SlotRecord } from '#core/runs/workflow/state/advance.ts';
import type { Slot } from '#core/runs/workflow/state/slots.ts';
import type { RunKey, RunStore } from '#io/runs/run-store.ts';

let last = 0;

/** Returns a new UID. All are in the same shard (0xab) and differ within the first 48 bits, which identify a run. */
export function newUid(): string {
  last += 1;
  return `ab${last.toString(16).padStart(6, '0')}-0000-4000-8000-${process.pid.toString(16).padStart(12, '0')}`;
}

export const shard = 0xab;
export const json = (text: string): JsonText => text as JsonText;

export function request(fence: number, rev: number, overrides: Partial<AdvanceRequest> = {}): AdvanceRequest {
  return { fence, rev, records: [], publishes: [], expansions: [], backlogCounts: [], ...overrides };
}

export function slot(state: Slot['state'], overrides: Partial<Slot> = {}): Slot {
  return { state, lost: 0, carried: false, attempt: 0, atTicks: 4_000_000, ...overrides };
}

export function succeeded(at: number, text: string): SlotRecord {
  return { at, slot: slot('Succeeded'), keep: json(text) };
}

export function push(at: number, message: string, queue = 'queue', broker = 'arpeggio'): Publish {
  const dispatch = { by: 'Store', destination: { broker, queue, isForCelery: false }, message } as const;
  return { at, slot: slot('Published'), dispatch, isCleanUp: false };
}

export function outbox(at: number, entry: string): Publish {
  return { at, slot: slot('Published'), dispatch: { by: 'Outbox', entry }, isCleanUp: false };
}

export async function beginRun(
  store: RunStore,
  uid = newUid(),
  fence?: number,
): Promise<{ run: RunKey; fence: number }> {
  const shardFence = fence ?? (await store.takeShard(shard));
  const reply = await store.begin({ uid, planVersion: 1, digest: 'd1', fence: shardFence });
  if (!reply.ok) throw new Error('refused');
  return { run: reply.run, fence: shardFence };
}
