import { expect, test } from 'vitest';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import type { ObservedPool, ObservedQueue } from '#core/reports/why/why.ts';

const metadata = { name: 'shop', namespace: 'ml' };
const lastDecision = { replicas: 1, reason: 'HoldsCountdowns', at: '2026-01-01T00:00:00Z', inputs: {} };
const pool: ObservedPool = {
  metadata,
  spec: { queues: ['shop'] },
  status: { conditions: [], replicas: 1, lastDecision },
};

test.for([
  { spec: {}, says: 'TaskQueue shop has no etaWaitsIn; with etaWaitsIn: Redis they need no pod' },
  { spec: { etaWaitsIn: 'Worker' }, says: 'TaskQueue shop has etaWaitsIn: Worker' },
] as const)('`why` says how to spare the pod that holds countdowns: $says', ({ spec, says }) => {
  const queue: ObservedQueue = {
    metadata,
    spec: { connection: 'arpeggio', ...spec },
    status: { scheduledInRabbitMQ: 5 },
  };
  const why = JSON.stringify(whyPool(pool, { queues: [queue] }));
  expect(why).toContain(says);
  expect(why).toContain('kubectl patch');
});
