import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { maxDeathsHeader } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';
import { MemoryResultStore } from '#io/results/memory/memory-result-store.ts';
import { systemClock } from '#io/system-clock.ts';
import { TaskExecutor } from '#worker/runtime/task-executor.ts';

const nothing = (): void => undefined;

/** Runs a task whose thread ends so. `headers`: those of its message. */
async function run(outcome: Outcome, headers: ReadonlyMap<string, JsonText>): Promise<Outcome> {
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  const draft = { id: 'a', task: 'train', argsText, kwargsText, queue: 'q', deliveryTag: 'a', headers };
  const text = encodeTaskMessage(draft);
  const message = decodeTaskMessage(text);
  if (!message.ok) throw new Error(message.error.message);
  const runner = { run: () => Promise.resolve(outcome), close: () => Promise.resolve() };
  const runs = new TaskExecutor(
    {
      results: new MemoryResultStore(),
      threads: runner,
      inline: runner,
      tasks: new Map(),
      log: { debug: nothing, info: nothing, warn: nothing, error: nothing },
      nowMs: systemClock.nowMs,
      after: systemClock.after,
      newId: randomUUID,
      consumer: {},
    },
    { queues: ['q'], concurrency: 1, hostname: 'w@h', trackStarted: false },
  );
  return runs.run({ tag: 'a', queue: 'q', text }, message.value);
}

test('a task that needs more memory than its thread has is moved to the queue named in `retry.escalateTo`, if that is set', async () => {
  const lost: Outcome = { kind: 'Lost', message: 'no' };
  const outOfMemory: Outcome = { ...lost, isOutOfMemory: true };
  const escalates = new Map([[maxDeathsHeader, '1' as JsonText]]);
  expect(await run(outOfMemory, escalates)).toEqual({
    kind: 'Poisonous',
    deaths: 1,
    cause: 'out of memory (the heap limit of its thread)',
    isTriedElsewhere: true,
  });
  expect(await run(outOfMemory, new Map())).toEqual(outOfMemory);
  expect(await run(lost, escalates)).toEqual(lost);
});
