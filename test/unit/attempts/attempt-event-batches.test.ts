import { expect, test, vi } from 'vitest';
import { eventLimits, eventTimes } from '#core/tasks/attempts/attempt-event.ts';
import {
  AttemptEventBatcher,
  type ReportedAttempt,
} from '../../../worker-image/runtime/reporting/attempt-event-batcher.ts';

const writer = { worker: 'w', namespace: 'ml', podUid: 'u', startedAtMs: 0 };
const noted = (id: string, error = 'E()'): ReportedAttempt => ({
  event: { attempt: 'Raised', id, task: 't', queue: 'q', worker: 'w', retries: 0, beganAtMs: 0, error },
  traceback: 'at t',
});

test('an idle worker writes no task events, and a worker with long-running tasks writes only a periodic list of its running tasks', () => {
  const batches = new AttemptEventBatcher(writer);
  const running = new Map([[1, noted('a')]]);
  expect(batches.make([], running, 1)).toEqual([]);
  expect(batches.make([], new Map(), eventTimes.snapshotIntervalMs)).toEqual([]);
  expect(batches.make([], running, eventTimes.snapshotIntervalMs)).toMatchObject([
    { serial: 1, running: [{ id: 'a' }] },
  ]);
});

test('a worker that has lost some of its task events reports the loss once, even if it has become idle', () => {
  const batches = new AttemptEventBatcher(writer);
  batches.recordLoss(5);
  expect(batches.make([], new Map(), eventTimes.snapshotIntervalMs)).toMatchObject([{ lostSinceMs: 5, running: [] }]);
  expect(batches.make([noted('a')], new Map(), eventTimes.snapshotIntervalMs)[0]).not.toHaveProperty('lostSinceMs');
});

test("in a worker's task events, a flood of one error does not crowd out the traceback of a different error", () => {
  const storm = Array.from({ length: 100 }, (_, at) => noted(String(at)));
  const [{ tracebacks = {} } = {}] = new AttemptEventBatcher(writer).make(
    [...storm, noted('rare', 'F()')],
    new Map(),
    1,
  );
  expect(Object.keys(tracebacks)).toHaveLength(eventLimits.tracebacksOfKind + 1);
  expect(tracebacks).toHaveProperty('rare');
});

test('a worker reads its memory use only when it writes a batch of task events, and skips the reading for batches in quick succession', () => {
  const readMemory = vi.fn(() => ({ usedBytes: 1, limitBytes: 2 }));
  const batches = new AttemptEventBatcher(writer, readMemory);
  expect(batches.make([], new Map(), 0)).toEqual([]);
  const made = [1_000, 1_001, 1_250].flatMap((atMs) => batches.make([noted('a')], new Map(), atMs));
  expect(made.map(({ memory }) => memory?.usedBytes)).toEqual([1, undefined, 1]);
  expect(readMemory).toHaveBeenCalledTimes(2);
});
