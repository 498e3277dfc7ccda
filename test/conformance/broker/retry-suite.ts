import type { Redis } from 'ioredis';
import { describe, expect, onTestFinished, test } from 'vitest';
import { nullText } from '#core/base/json-text.ts';
import { encodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeStepIdHeader, mayRetryHeader, stepIdHeader } from '#core/celery/headers/step-id-header.ts';
import { resultsUnderBothIds } from '#core/tasks/execution/client-id-results.ts';
import { noEffects } from '#core/tasks/execution/settle.ts';
import { BrokerUnavailable, type Settlement } from '#io/brokers/broker.ts';
import { openRedisConsumer, type RedisConsumerOptions } from '#io/brokers/redis/redis-consumer.ts';
import type { ResultWrite } from '#io/results/result-store.ts';
import { RedisResultStore } from '#io/results/redis/redis-result-store.ts';
import { settlementOf } from '#worker/runtime/apply-effects.ts';

const metaOf = (id: string, status: string): ResultMeta => ({ id, status, resultText: nullText, dateDone: null });

/** What a task leaves behind that asks to run again. It has the name of its queue. */
function retryOf(id: string): Settlement {
  const ended = metaOf(id, 'RETRY');
  const left = settlementOf({ tag: id, queue: id, text: '{}' }, { ...noEffects, store: [ended], ended });
  return { ...left, publications: [{ queue: id, priority: 0, text: '{}' }] };
}

/** Another worker runs the task again and fails, as soon as it can. A stored success is never replaced anyway. */
export function retrySuite(client: () => Redis): void {
  function lab(id: string) {
    const own = client();
    const results = new RedisResultStore({ client: own, openSubscriber: client, prefix: '' });
    const about = { client: own, openBlocking: client, db: 0, prefix: '', queues: [id], podUid: id };
    return {
      own,
      results,
      fail: () => results.store([{ id, text: encodeResultMeta(metaOf(id, 'FAILURE')) }]),
      status: async () => (JSON.parse((await results.read([id]))[0]!) as ResultMeta).status,
      consume: async (options: Pick<RedisConsumerOptions, 'results' | 'workerPublisher'>) => {
        const consumer = await openRedisConsumer({ ...about, ...options });
        onTestFinished(() => consumer.close());
        return consumer;
      },
    };
  }

  test.each([
    ['REVOKED', 'REVOKED'],
    ['STARTED', 'RETRY'],
  ])(
    'when a task in state %s fails but its Workflow may still retry it, the Celery client sees the state %s',
    async (before, after) => {
      const id = `late-${before}`;
      const stepId = `step-${before}`;
      const { results, status, consume } = lab(id);
      await results.store([{ id, text: encodeResultMeta(metaOf(id, before)) }]);
      const headers = new Map([[stepIdHeader, encodeStepIdHeader(stepId, id)]]).set(mayRetryHeader, nullText);
      const ended = metaOf(id, 'FAILURE');
      const store = resultsUnderBothIds({ id, headers } as never, { kind: 'Lost', message: 'killed' }, [ended]);
      const worker = await consume({ results: { db: 0, prefix: '', expiresSeconds: 60, store: results } });
      await worker.settle([settlementOf({ tag: id, queue: id, text: '{}' }, { ...noEffects, store, ended })]);
      expect([await status(), ...(await results.read([stepId]))]).toEqual([after, expect.stringContaining('FAILURE')]);
    },
  );

  describe('a RETRY state that is written late does not overwrite the result of the retried task', () => {
    test("if the retry is sent through a separate broker, even when that broker's confirmation is lost", async () => {
      const { fail, status, consume } = lab('carried');
      const before: string[] = [];
      const send = async (): Promise<ReadonlySet<object>> => {
        if (before.push(await status()) > 1) return new Set();
        await fail();
        throw new BrokerUnavailable('the broker did not answer');
      };
      const results = { db: 0, prefix: '', expiresSeconds: 60 };
      const worker = await consume({
        results,
        workerPublisher: { send, sendDue: () => Promise.resolve([]), hasTag: () => false },
      });
      const retry = retryOf('carried');
      await expect(worker.settle([retry])).rejects.toThrow('did not answer');
      await worker.settle([retry]);
      expect([...before, await status()]).toEqual(['RETRY', 'FAILURE', 'FAILURE']);
    });

    test('if results are stored on a different server than the broker', async () => {
      const { own, results, fail, status, consume } = lab('elsewhere');
      const runNext = async (): Promise<unknown> => (await own.rpop('elsewhere')) !== null && fail();
      const store = async (writes: readonly ResultWrite[]) => runNext().then(() => results.store(writes));
      const worker = await consume({
        results: { store: Object.assign(Object.create(results) as typeof results, { store }) },
      });
      await worker.settle([retryOf('elsewhere')]);
      await runNext();
      expect(await status()).toBe('FAILURE');
    });
  });
}
