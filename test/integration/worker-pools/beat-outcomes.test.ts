import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import type { AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import type { BeatEntry } from '#core/resources/worker-pool/beat-status.ts';
import { AttemptEventWriter } from '#io/attempts/attempt-event-writer.ts';
import { runAggregationPass } from '#io/attempts/aggregation-pass.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import { BeatOutcomes } from '#operator/controllers/beat/beat-outcomes.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const cluster = { podNamed: () => undefined, taskQueueOf: (name: string) => name, estimateWaitMs: () => undefined };

/**
 * Plays a story, in which the operator looks after each word. A number: the entry is sent. `1✗`, `1✓`, `1↻`: that run
 * fails, succeeds or is retried. `✗✗`, `✓✓`: other calls of the task end so. `+`: both within one look.
 * `leader`: another operator takes over.
 */
async function failingAfter(story: string, showsErrors = true): Promise<BeatEntry['failing']> {
  const client = redis.client();
  const prefix = `${randomUUID()}:`;
  const turns = new AttemptEventReader(client, prefix);
  const kept = new AttemptStatsStore({ client, prefix, namespaceUid: 'uid' });
  let nowMs = Date.now();
  let serial = 0;
  let outcomes = new BeatOutcomes(undefined, showsErrors);
  let entry: BeatEntry = { name: 'nightly', task: 'sum', schedule: 'every 1m', sent: 0, missed: 0 };
  const end = async (ids: readonly string[], mark: string): Promise<void> => {
    const how =
      mark === '✓'
        ? { attempt: 'Returned' }
        : { attempt: mark === '✗' ? 'Raised' : 'Retrying', error: "KeyError('shop')" };
    const about = { task: 'sum', queue: 'q', worker: 'w@pod', retries: 0, beganAtMs: nowMs - 5, endedAtMs: nowMs };
    const notes = ids.map((id) => ({ ...how, id, ...about }) as AttemptEvent);
    const head = { atMs: nowMs, worker: 'w@pod', namespace: 'ml', podUid: 'u', startedAtMs: 1, serial: (serial += 1) };
    await new AttemptEventWriter(client, prefix).write({ batch: { ...head, notes }, latest: new Map() });
    await runAggregationPass(turns, { namespaceOf: () => 'ml', open: () => Promise.resolve({ kept, cluster }), nowMs });
  };
  for (const word of story.split(' ')) {
    for (const part of word.split('+')) {
      nowMs += 60_000;
      const [first = '', mark] = part;
      if (part === 'leader')
        outcomes = new BeatOutcomes({ entryCount: 1, entries: [...outcomes.withFailing([entry])] }, showsErrors);
      else if (mark === undefined) entry = { ...entry, lastTaskId: first, lastRunAt: secondsTimeOf(nowMs) };
      else await end(first === mark ? Array.from({ length: 20 }, () => randomUUID()) : [first], mark);
    }
    await outcomes.refresh([entry], kept, nowMs);
  }
  return outcomes.withFailing([entry])[0]?.failing;
}

test.each([
  { story: '1 1✗ 2 2✗ 3', runs: 2, why: 'count, also while the next run waits' },
  { story: '1 1✗ 2 2✗ 3 3✓', runs: undefined, why: 'are reset by a success' },
  { story: '1 1↻ 1✓ 2 2↻ 2↻', runs: undefined, why: 'do not include its retries' },
  { story: '1 1↻ 1✗ 2 2↻ 2✗', runs: 2, why: 'count once for a run with retries' },
  { story: '1 2 3 4 1✗ 2✗', runs: 2, why: 'count in a backlog' },
  { story: '1 1✓+✗✗ 2 2✓+✗✗', runs: undefined, why: 'do not include those of other calls' },
  { story: '1 1✗+✓✓ 2 ✓✓ 2✗+✓✓ 3 ✓✓', runs: 2, why: 'are found among many other calls that succeed' },
  { story: '1 1✗ 2 2✓+✓✓ 3 3✗', runs: 1, why: 'do not count as consecutive if a success may have gone unseen' },
  { story: '1 1✗ leader 2 2✗ leader', runs: 2, why: 'count once under each new leader' },
])(
  "a pool's status shows the number of consecutive failures of a Celery beat task, where failures $why",
  async ({ story, runs }) => {
    expect((await failingAfter(story))?.runs).toBe(runs);
  },
);

test("a pool's status shows the error message of a failed Celery beat task only if showing task results is enabled", async () => {
  expect(await failingAfter('1 1✗')).toEqual({ runs: 1, taskId: '1', error: "KeyError('shop')" });
  expect(await failingAfter('1 1✗', false)).toEqual({ runs: 1, taskId: '1', error: 'KeyError' });
});
