import { describe, expect, test } from 'vitest';
import { BrokerUnavailable, type Settlement } from '#io/brokers/broker.ts';
import { systemClock } from '#io/system-clock.ts';
import { Settler } from '#worker/runtime/settler.ts';

const log = { debug: () => undefined, info: () => undefined, warn: () => undefined, error: () => undefined };

function settlement(tag: string, queue?: string): Settlement {
  const publications = queue === undefined ? [] : [{ queue, priority: 0, text: `next of ${tag}` }];
  return { publications, results: [{ id: tag, text: 'done' }], deadLetters: [], tag };
}

/** Takes batches whole or not at all, as the broker's script does, and refuses the queue `broken`. */
function consumerThat(taken: Settlement[]) {
  return {
    settle: (batch: readonly Settlement[]): Promise<void> => {
      const isBroken = batch.some(({ publications }) => publications.some(({ queue }) => queue === 'broken'));
      if (isBroken) return Promise.reject(new BrokerUnavailable('no list', { isRefusal: true }));
      taken.push(...batch);
      return Promise.resolve();
    },
  };
}

describe('a worker still acknowledges the messages of its other finished tasks', () => {
  test('when the broker rejects a follow-up message of one task, which is kept as a dead letter', async () => {
    const taken: Settlement[] = [];
    const settler = new Settler({ consumer: consumerThat(taken), log, after: systemClock.after });
    await Promise.all(
      [settlement('a', 'q'), settlement('b', 'broken'), settlement('c')].map((each) => settler.settle(each)),
    );
    expect(taken.map(({ tag }) => tag).sort()).toEqual(['a', 'b', 'c']);
    const refused = taken.find(({ tag }) => tag === 'b');
    expect(refused?.publications).toEqual([]);
    expect(refused?.results).toEqual([{ id: 'b', text: 'done' }]);
    expect(refused?.deadLetters).toMatchObject([{ queue: 'broken', reason: 'NotSent', text: 'next of b' }]);
    expect(taken.find(({ tag }) => tag === 'a')?.publications).toHaveLength(1);
  });

  test.each([
    { why: 'a full queue', options: { isOfOneQueue: true } },
    { why: 'a missing permission', options: { cause: Object.assign(new Error('NOPERM'), { name: 'ReplyError' }) } },
  ])('while $why blocks the follow-up message of one task', async ({ options }) => {
    const taken: Settlement[] = [];
    let isFull = true;
    const settler = new Settler({
      consumer: {
        settle: (batch) => {
          const isRefused =
            isFull && batch.some(({ publications }) => publications.some(({ queue }) => queue === 'full'));
          if (isRefused) return Promise.reject(new BrokerUnavailable('it refuses', options));
          taken.push(...batch);
          return Promise.resolve();
        },
      },
      log,
      after: (_delayMs, call) => systemClock.after(1, call),
    });
    const waits = settler.settle(settlement('waits', 'full'));
    await Promise.all([settlement('a', 'q'), settlement('b')].map((each) => settler.settle(each)));
    await settler.settle(settlement('c'));
    expect(taken.map(({ tag }) => tag).sort()).toEqual(['a', 'b', 'c']);
    isFull = false;
    await waits;
    expect(taken.at(-1)).toEqual(settlement('waits', 'full'));
  });

  test('while the broker rejects the result of one task, which is logged once with its Redis key', async () => {
    const taken: Settlement[] = [];
    const said: object[] = [];
    const waits: (() => void)[] = [];
    let isOdd = true;
    const settler = new Settler({
      consumer: {
        settle: (batch) => {
          const isRefused = isOdd && batch.some(({ results }) => results.some(({ id }) => id === 'odd'));
          if (isRefused) return Promise.reject(new BrokerUnavailable('WRONGTYPE', { isRefusal: true }));
          taken.push(...batch);
          return Promise.resolve();
        },
      },
      log: {
        ...log,
        warn: (fields, message) => said.push({ ...fields, message }),
        error: (fields) => said.push(fields),
      },
      after: (_delayMs, call) => {
        waits.push(call);
        return () => undefined;
      },
    });
    let isDone = false;
    const odd = settler.settle(settlement('odd', 'q')).then(() => (isDone = true));
    await Promise.all([settlement('a'), settlement('b', 'q')].map((each) => settler.settle(each)));
    await settler.settle(settlement('c'));
    for (let i = 0; i < 3; i += 1) {
      await expect.poll(() => waits.length).toBe(1);
      waits.shift()?.();
    }
    expect([isDone, taken.filter(({ tag }) => tag === 'odd')]).toEqual([false, []]);
    expect(said).toMatchObject([{ keys: ['celery-task-meta-odd'] }, { error: 'WRONGTYPE' }]);
    await expect.poll(() => waits.length).toBe(1);
    isOdd = false;
    waits.shift()?.();
    await odd;
    // Its next step was sent once, and is no dead letter.
    const sent = taken.flatMap(({ publications }) => publications.map(({ text }) => text));
    expect(sent.filter((text) => text === 'next of odd')).toHaveLength(1);
    const stored = taken.find(({ tag }) => tag === 'odd');
    expect(stored).toEqual({ ...settlement('odd'), publications: [] });
  });
});
