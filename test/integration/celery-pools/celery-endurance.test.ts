import { expect, test } from 'vitest';
import { endureCelery, type EnduranceOptions } from '../../../tools/endurance/celery/endure-celery.ts';
import { borrowCluster } from '../../support/shared-clusters/borrow-cluster.ts';

const hastyWorker = new URL('../worker/hasty-worker.ts', import.meta.url).pathname;
const deaths: EnduranceOptions = {
  tasks: 300,
  lengthMs: 12_000,
  faultIntervalMs: 2_500,
  faults: 'Deaths',
  interruptions: 0,
  seed: 1,
  broker: 'redis',
  pods: { prefork: 1, threads: 1, node: 1 },
  tell: () => undefined,
  openCluster: borrowCluster,
  isPlain: true,
};

test('Celery and TypeScript pools lose no task while their workers are killed', async () => {
  const { faults, deaths: count, ended } = await endureCelery(deaths);
  expect(faults).toEqual([]);
  expect(count).toBeGreaterThan(0);
  expect(ended).toBe(300);
}, 600_000);

test('the endurance test detects lost tasks when a deliberately faulty worker acknowledges RabbitMQ messages too early', async () => {
  const { faults } = await endureCelery({
    ...deaths,
    tasks: 200,
    lengthMs: 20_000,
    broker: 'rabbitmq',
    // Workflows would send again what is lost.
    worker: hastyWorker,
    sender: 'Client',
    pods: { prefork: 1, threads: 0, node: 2 },
  });
  expect(faults).toContainEqual(expect.stringContaining('is lost: []'));
}, 600_000);
