import { expect, test } from 'vitest';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { withSlots } from '#core/runs/workflow/state/slots.ts';
import { RunStateCache } from '#operator/engine/run/run-state-cache.ts';
import { push, request, slot } from '../../../support/runs/run-requests.ts';

const begunAtMs = 1;
const run = { name: 'w', namespace: 'n', uid: 'u' };
const fixed = {
  uid: 'u',
  round: 0,
  roundsAt: [],
  retried: 0,
  planVersion: 1,
  digest: 'd',
  cancelled: '',
  begunAtMs,
} as const;
const plan = planOf(
  normalise({ group: Array.from({ length: 6 }, () => ({ task: 'a', retry: { escalateTo: 'large' } })) }),
);

/** The first three wait for their retry on another queue, the others for their first attempt. */
const stored: StoredRun = {
  head: { ...fixed, rev: 4 },
  slots: withSlots(
    new Uint8Array(0),
    [1, 2, 3, 4, 5, 6].map(
      (at) => [at, at > 3 ? slot('Waiting') : slot('Scheduled', { attempt: 1, atTicks: 5 })] as const,
    ),
  ),
  kept: new Map(),
  maps: new Map(),
  backlogCounts: new Map(),
  outbox: [],
};

function memoryOf(known: StoredRun): RunStateCache {
  return new RunStateCache(plan, known, {
    run,
    payloadLimits: defaultPayloadLimits,
    clock: { nowMs: () => begunAtMs + 60_000, latestMs: () => begunAtMs + 60_000, offsetMs: 0 },
  });
}

test("after tasks are published, a run's incrementally updated counts of tasks that are ready to send match a full recomputation", () => {
  const memory = memoryOf(stored);
  const retried = [1, 2].map((at) => ({ ...push(at, 'm'), slot: slot('Published', { attempt: 1 }) }));
  const publishes = [...retried, { ...push(4, 'm'), slot: slot('Published') }];
  memory.settle(request(7, 4, { publishes }), 5);
  const { due } = memory.view.evaluation;
  expect(due.slots).toEqual([3, 5, 6]);
  expect(due.counts()).toEqual(memoryOf(memory.known).view.evaluation.due.counts());
  expect([...due.counts().values()]).toEqual([1, 2]);
});
