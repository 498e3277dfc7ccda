// Each safeguard that is on by default, at work in a healthy app under stress. The same calls go to native Celery, and
// must not end worse on Arpeggio.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { startTestOperator } from '../../support/operator.ts';
import { brokerKeysOf } from '../../support/redis/clients.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';
import { openArpeggioSite, openNativeSite, redisBytes, until } from './shop-sites.ts';
import type { ArpeggioSite, Call, Site, SiteOptions } from './shop-sites.ts';

/** `count` calls fail, and then calls of a good tenant follow, with the same document. */
interface Stress extends Call {
  readonly count: number;
  readonly isOutage: boolean;
}

const stresses: Readonly<Record<string, Stress>> = {
  'a database outage': { tenant: 'good', document: '', count: 40, isOutage: true },
  "one tenant's bad input": { tenant: 'bad', document: '', count: 150, isOutage: false },
  'arguments of 500 KB': { tenant: 'good', document: 'x'.repeat(500_000), count: 60, isOutage: true },
};
const good = { tenant: 'good', document: '' };

interface Safeguard extends Partial<SiteOptions> {
  /** Brings about the situation in which the safeguard acts. The database is already down. */
  readonly prepare?: (arpeggio: ArpeggioSite, native: Site, stress: Stress) => Promise<unknown>;
  /** Throws until the safeguard has acted. */
  readonly check: (arpeggio: ArpeggioSite) => unknown;
}

/** Sends calls that do not end while the gate is closed, and waits until they run. They are not compared. */
async function occupySlots(site: Site, count: number, call: Call): Promise<void> {
  site.set('gate', true);
  for (let at = 0; at < count; at += 1) await site.send(`slow-${at}`, call);
  await until(() => expect(site.recorded('began').filter((id) => id.startsWith('slow'))).toHaveLength(count));
}

const isFailing = async (arpeggio: ArpeggioSite) =>
  expect(await arpeggio.statusOf('WorkerPool')).toHaveProperty('releaseHealth.verdict', 'Failing');
const untilWorking = (arpeggio: ArpeggioSite) =>
  until(async () => expect(await arpeggio.statusOf('WorkerPool')).toHaveProperty('releaseHealth.workingSince'));

const safeguards: Readonly<Record<string, Safeguard>> = {
  // One pod is busy, so the other gets all the failures. The calls behind them must not expire while it is ejected.
  ejection: {
    workers: 2,
    expiresSeconds: 40,
    prepare: (...[arpeggio, native]) => Promise.all([arpeggio, native].map((site) => occupySlots(site, 1, good))),
    check: async ({ connection, uids }) => {
      const records = await brokerKeysOf(connection).mget((await uids()).map((uid) => `arp:health:ejection:${uid}`));
      expect(records.filter((text) => text?.includes('RepeatedFailures'))).toHaveLength(1);
    },
  },
  suspects: {
    concurrency: 2,
    prepare: (arpeggio, native, stress) =>
      Promise.all(
        [arpeggio, native].map(async (site) => {
          await occupySlots(site, 2, stress);
          await site.killWorkers();
          site.set('gate', false);
          await site.startWorkers();
        }),
      ),
    check: ({ recorded }) => expect(recorded('failed')).toEqual(expect.arrayContaining(['slow-0', 'slow-1'])),
  },
  'the verdict on a release': {
    queueSpec: { deadLetters: { maxKept: 100 } },
    prepare: (arpeggio) => untilWorking(arpeggio).then(() => arpeggio.rollOut('WorkerPool', { image: 'shop:2' })),
    check: isFailing,
  },
  'waiting for a release': {
    prepare: async (arpeggio, native, stress) => {
      await untilWorking(arpeggio);
      // The new pod is never scheduled, so the old one stays.
      await arpeggio.patch('WorkerPool', { image: 'shop:2', schedulerName: 'absent' });
      await until(async () => expect(await arpeggio.uids()).toHaveLength(2));
      const step = { task: 'ingest', args: ['run', stress.tenant, stress.document], queue: 'shop' };
      await arpeggio.space.create('Workflow', 'run', { ...step, waitForRelease: 'OrFail' });
      await native.send('run', stress);
      const run = () => arpeggio.space.workflowStatus('run');
      await until(async () => expect(await run()).toMatchObject({ state: 'WaitingForRelease' }));
      await arpeggio.rollOut('WorkerPool', { schedulerName: null });
      await until(async () => expect(await run()).toHaveProperty('finishedAt'));
    },
    check: isFailing,
  },
  sealing: {
    sendsChains: true,
    check: async ({ workflows }) => expect(JSON.stringify((await workflows()).slice(0, 5))).toContain('sealed'),
  },
  'moving a queue': {
    prepare: async (arpeggio, native, stress) => {
      for (const site of [arpeggio, native]) {
        await site.killWorkers();
        for (let at = 0; at < 20; at += 1) await site.send(`waiting-${at}`, stress);
      }
      await Promise.all([arpeggio.rollOut('TaskQueue', { queueName: 'orders' }), native.startWorkers()]);
    },
    check: ({ recorded }) => expect(recorded('failed').filter((id) => id.startsWith('waiting'))).toHaveLength(20),
  },
  // A call hangs while another waits, for longer than the watchdog lets a worker take no message.
  'the watchdog': {
    prepare: async (arpeggio, native, stress) => {
      for (const site of [arpeggio, native])
        await occupySlots(site, 1, stress).then(() => site.send('waiting', stress));
      await sleep(70_000);
      for (const site of [arpeggio, native]) site.set('gate', false);
    },
    check: ({ workers }) => expect(workers()[0]?.output()).not.toContain('closing its broker connections'),
  },
};

let cluster: BorrowedCluster;
let operator: RunningOperator;
const sites: Site[] = [];

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
});
afterAll(async () => {
  await operator.stop();
  await Promise.all(sites.map((site) => site.close()));
  await cluster.stop();
});

/** Sends calls, and waits until those that Redis has accepted have ended. Large ones form no backlog. */
async function runCalls(site: Site, label: string, count: number, call: Call): Promise<number> {
  const untilEnded = (least: number) =>
    until(() => {
      const ended = site.recorded('succeeded', 'failed').filter((id) => id.startsWith(label));
      expect(ended.length, `the calls ${label}-* that have ended`).toBeGreaterThanOrEqual(least);
    });
  let accepted = 0;
  for (let at = 0; at < count; at += 1) {
    accepted += Number(await site.send(`${label}-${at}`, call));
    if (call.document !== '') await untilEnded(accepted - 4);
  }
  await untilEnded(accepted);
  return accepted;
}

/** The calls that have ended in each way. One that ran twice appears twice. */
function endsOn({ recorded }: Site) {
  const callsThat = (event: string) =>
    recorded(event)
      .filter((id) => !/^(slow|before)/.test(id))
      .sort();
  return { succeeded: callsThat('succeeded'), failed: callsThat('failed'), confirmed: callsThat('confirmed') };
}

const rows = Object.keys(safeguards)
  .flatMap((safeguard) => Object.keys(stresses).map((stress) => [safeguard, stress] as const))
  .filter(([safeguard, stress]) => isFullRun || (safeguard.includes('verdict') && !stress.includes('outage')));

test.concurrent.for(rows)(
  'with %s, a healthy app with %s ends as on native Celery',
  { timeout: 900_000 },
  async (row, context) => {
    const safeguard = safeguards[row[0]]!;
    const stress = stresses[row[1]]!;
    const options = { workers: 1, concurrency: 1, ...safeguard };
    const arpeggio = await openArpeggioSite(cluster.api, `shop-${rows.indexOf(row)}`, options);
    const native = await openNativeSite(options);
    sites.push(arpeggio, native);
    context.onTestFinished(async () => {
      await Promise.all([arpeggio.killWorkers(), native.killWorkers()]);
      await cluster.api.call('DELETE', `/api/v1/namespaces/${arpeggio.space.name}`);
    });
    const onBoth = <Value>(act: (site: Site) => Promise<Value> | Value) => Promise.all([act(arpeggio), act(native)]);
    await onBoth((site) => site.startWorkers().then(() => runCalls(site, 'before', 20, good)));

    await onBoth((site) => site.set('outage', stress.isOutage));
    await safeguard.prepare?.(arpeggio, native, stress);
    const during = await onBoth((site) => runCalls(site, 'during', stress.count, stress));
    await until(() => safeguard.check(arpeggio));
    await onBoth((site) => site.set('outage', false));
    const after = await onBoth((site) => runCalls(site, 'after', 20, { ...stress, tenant: 'good' }));

    context.expect({ during, after }).toEqual({ during: [stress.count, stress.count], after: [20, 20] });
    await until(() => context.expect(endsOn(arpeggio)).toEqual(endsOn(native)));
    context.expect(arpeggio.workers().map(({ child }) => child.exitCode)).not.toContainEqual(expect.any(Number));
    const maxBytes = (await native.usedBytes()) + redisBytes / 4;
    await until(async () => context.expect(await arpeggio.usedBytes()).toBeLessThan(maxBytes));
  },
);
