import { expect, test } from 'vitest';
import type { DepthChange } from '#operator/maintenance/depths/depths.ts';
import { LastTaskTimes } from '#operator/observed/workers/last-task-times.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';

/** One reading of the only pod: the messages that it has claimed, and what its lease says. */
type Reading = readonly [claimed: number | 'unknown', ended: number, running?: number];

const pod = { metadata: { namespace: 'ml', name: 'a', labels: { 'arpeggio.dev/pool': 'gpu' } } } as unknown as Pod;

/** The number of the reading that counts as the time of the last task. */
function lastTaskIn(readings: readonly Reading[]): number | undefined {
  const listeners: ((change: DepthChange) => void)[] = [];
  let nowMs = 0;
  const lastTasks = new LastTaskTimes({
    depths: { subscribe: (listener) => (listeners.push(listener), () => undefined) },
    reflectors: { pods: { group: (key) => (key === 'uid:a' ? [pod] : []) } },
    nowMs: () => nowMs,
  });
  for (const [count, ended, running = 0] of readings) {
    nowMs += 1;
    const leases = [{ podUid: 'a', slots: 1, busy: running, done: { ended, running, workedMs: 0 } }];
    const taken = count === 'unknown' ? {} : { taken: [{ podUid: 'a', incarnation: 0, queue: 'q', count }] };
    const reading = { waiting: new Map(), held: new Map(), leases, ...taken };
    listeners[0]?.({ ref: { namespace: 'ml', name: 'arpeggio' }, reading, queues: new Set(), podUids: new Set() });
  }
  return lastTasks.atMsOf('ml/gpu');
}

// prettier-ignore
const rows: readonly (readonly [string, readonly Reading[], number | undefined])[] = [
  ['unknown if the tasks had ended before the first reading', [[0, 7], [0, 7]], undefined],
  ['the last reading that shows it, however late its worker counts it', [[1, 0], [1, 0, 1], [0, 0, 1], [0, 1]], 2],
  ['when its worker counts it, if it was too short for any reading', [[0, 0], [0, 1], [0, 1]], 2],
  ['that of a short one that follows a long one', [[1, 0], [0, 1], [0, 1], [0, 2], [0, 2]], 4],
  ['taken from the lease while claimed messages cannot be read', [['unknown', 0, 1], ['unknown', 1]], 1],
  ['not moved by a worker that starts again', [[0, 5], [0, 0]], undefined],
];

test.for(rows)(
  'the operator tracks when a pool last ran a task from periodic readings of its workers: that time is %s',
  ([, readings, expected]) => {
    expect(lastTaskIn(readings)).toBe(expected);
  },
);
