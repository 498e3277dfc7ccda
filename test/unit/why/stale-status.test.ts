import { expect, test } from 'vitest';
import { describeMissingOperator, presencesOf } from '#core/resources/operator-heartbeat.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { at, pool, queue, workflow } from '../../support/fixtures/why-objects.ts';

const spec = { renewTime: at, leaseDurationSeconds: 45 };

test.each([
  { namespaces: 'ml', seconds: 45, says: undefined },
  { namespaces: 'ml', seconds: -600, says: undefined },
  { namespaces: 'ml', seconds: 46.5, says: 'for namespace ml: the status of queues, pools and runs is 46s old' },
  { namespaces: 'a b c d e', seconds: 7_200, says: 'for namespaces a, b, c and 2 more: the status of' },
])(
  'the operator is reported as missing only if its heartbeat Leases are stale (namespaces: $namespaces, age: $seconds s)',
  ({ namespaces, seconds, says }) => {
    const heartbeats = namespaces.split(' ').map((namespace) => ({ metadata: { namespace }, spec }));
    const notice = describeMissingOperator(presencesOf(heartbeats, Date.parse(at) + seconds * 1_000));
    expect(notice).toEqual(says && expect.stringContaining(says));
  },
);

test('a heartbeat Lease without a timestamp is ignored when checking whether the operator is running', () => {
  expect(presencesOf([{ metadata: { namespace: 'ml' } }], 0)).toEqual([]);
});

test('while no operator is running, `kubectl arpeggio why` does not present old status as current', () => {
  const sentencesIn = (...staleNamespaces: string[]): string[] =>
    [
      whyQueue(queue('cold', { waiting: 0 }), { staleNamespaces }),
      whyPool(pool('cold', { replicas: 0 }), { staleNamespaces }),
      whyWorkflow(workflow('Running', 'it runs'), { staleNamespaces }),
    ].map(({ sentence }) => sentence);
  expect(sentencesIn('ml')).toEqual([
    'it is not known how many tasks wait in TaskQueue cold, because no operator is running',
    'it is not known whether WorkerPool cold has work, because no operator is running',
    `when the operator last reported: ${sentencesIn()[2]}`,
  ]);
  expect(sentencesIn('other')).toEqual(sentencesIn());
});
