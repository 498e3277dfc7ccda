import { expect, test } from 'vitest';
import { NameCounts } from '#core/queues/contents/waiting/name-counts.ts';
import { redisTraits } from '#io/brokers/redis/redis-operator-broker.ts';
import { searchGapsOf } from '#data-api/waiting/search-gaps.ts';

test.each([
  { with: 'nothing unseen', status: { scheduled: 2, inFlight: 3 }, says: undefined },
  {
    with: 'tasks that Workflows hold back',
    status: { held: 7 },
    says: '7 tasks in its latest count are not in the broker',
  },
  { with: 'timers of Workflows', status: { scheduled: 5 }, says: '3 tasks in its latest count are not in the broker' },
  { with: 'etas at its workers', spec: { etaWaitsIn: 'Worker' }, status: { inFlight: 1 }, says: 'inspect scheduled' },
  { with: 'workers that have no etas', spec: { etaWaitsIn: 'Worker' }, status: { inFlight: 0 }, says: undefined },
  { with: 'a former place', status: { movedFrom: [{ waiting: 1 }] }, says: 'its previous connection or queueName' },
])(
  'a search for tasks in a queue warns if it may have missed some, such as tasks not yet in the broker: a queue with $with',
  async ({ spec = {}, status, says }) => {
    const waiting = { count: () => Promise.resolve(1), countScheduled: () => Promise.resolve(2) };
    const queue = { name: 'mail', connection: { broker: { traits: redisTraits } }, contents: { waiting } };
    const searched = { queue, taskQueue: { spec, status }, search: { names: new NameCounts() } };
    const choice = { isSearch: true, needsMarks: false, needsNames: true, within: () => undefined };
    expect(await searchGapsOf(searched as never, choice)).toEqual(
      says === undefined ? [] : [expect.stringContaining(says)],
    );
  },
);
