import { describe, expect, test } from 'vitest';
import { StalledQueues } from '#operator/maintenance/depths/stalled-queues.ts';

const ref = { namespace: 'ml', name: 'arpeggio' };
const queue = { ref, queueName: 'gpu' };

interface Read {
  readonly afterMs: number;
  /** Undefined: the depth cannot be read. */
  readonly waiting?: number;
  readonly taken?: number;
}

/** What is said of the queue after these readings, and how often anybody was told. */
function seenAfter(reads: readonly Read[]): { readonly isStalled: boolean | undefined; readonly told: number } {
  let nowMs = 0;
  let told = 0;
  const stalled = new StalledQueues(() => nowMs);
  stalled.subscribe(() => (told += 1));
  for (const { afterMs, waiting, taken = 0 } of reads) {
    nowMs += afterMs;
    const reading = {
      waiting: new Map([['gpu', waiting ?? 0]]),
      held: new Map<string, number>(),
      taken: [{ podUid: 'p', incarnation: 1, queue: 'gpu', count: taken }],
      leases: [],
    };
    stalled.record(ref, waiting === undefined ? undefined : reading);
  }
  const isStalled = stalled.isStalled(queue);
  expect(stalled.in('ml').length, 'the list agrees').toBe(isStalled === true ? 1 : 0);
  expect(stalled.in('other')).toEqual([]);
  return { isStalled, told };
}

const empty: Read = { afterMs: 0, waiting: 0 };

describe('the detection of stalled queues', () => {
  test.each<{ why: string; reads: readonly Read[]; isStalled: boolean | undefined; told: number }>([
    {
      why: 'is stalled when its messages wait for ten seconds and no worker takes one',
      reads: [empty, { afterMs: 1, waiting: 2 }, { afterMs: 10_000, waiting: 2 }],
      isStalled: true,
      told: 1,
    },
    {
      why: 'stays stalled when more messages arrive',
      reads: [empty, { afterMs: 1, waiting: 2 }, { afterMs: 10_000, waiting: 2 }, { afterMs: 1, waiting: 3 }],
      isStalled: true,
      told: 1,
    },
    {
      why: 'is not stalled while it grows, since workers may be taking some messages',
      reads: [empty, ...Array.from({ length: 12 }, (_, at) => ({ afterMs: 1_000, waiting: 15 * (at + 1) }))],
      isStalled: false,
      told: 0,
    },
    {
      why: 'is not stalled before ten seconds have passed',
      reads: [empty, { afterMs: 1, waiting: 2 }, { afterMs: 9_999, waiting: 2 }],
      isStalled: false,
      told: 0,
    },
    {
      why: 'is not stalled while it is empty',
      reads: [empty, { afterMs: 60_000, waiting: 0 }],
      isStalled: false,
      told: 0,
    },
    {
      why: 'is not stalled while an Arpeggio worker has one of its messages',
      reads: [empty, { afterMs: 1, waiting: 2, taken: 1 }, { afterMs: 60_000, waiting: 2, taken: 1 }],
      isStalled: false,
      told: 0,
    },
    {
      why: 'is not stalled while its messages become fewer, whoever takes them',
      reads: [empty, { afterMs: 1, waiting: 9 }, { afterMs: 8_000, waiting: 8 }, { afterMs: 8_000, waiting: 8 }],
      isStalled: false,
      told: 0,
    },
    {
      why: 'is no longer stalled when a message is taken',
      reads: [empty, { afterMs: 1, waiting: 2 }, { afterMs: 10_000, waiting: 2 }, { afterMs: 1, waiting: 1 }],
      isStalled: false,
      told: 2,
    },
    {
      why: 'may be stalled if it had messages at the first reading, less than ten seconds ago',
      reads: [
        { afterMs: 0, waiting: 2 },
        { afterMs: 9_000, waiting: 2 },
      ],
      isStalled: undefined,
      told: 0,
    },
    {
      why: 'may be stalled if its depth cannot be read',
      reads: [empty, { afterMs: 1, waiting: 2 }, { afterMs: 10_000, waiting: 2 }, { afterMs: 1 }],
      isStalled: undefined,
      told: 1,
    },
  ])(
    'reports a queue only if its messages wait and no worker takes any: a queue $why',
    ({ reads, isStalled, told }) => {
      expect(seenAfter(reads)).toEqual({ isStalled, told });
    },
  );
});
