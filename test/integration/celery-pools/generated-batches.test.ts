// A property test: each seed is an app with a `BatchTask` and its calls. It runs in a pool and on a plain Celery worker,
// which gives the function lists of one. One pair of workers serves all seeds of a setup.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { forRelease, withGreenPools } from '../../support/celery/celery.ts';
import { withBroker } from '../../support/connection.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { seedsIn } from '../../support/vitest/property-seeds.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';
import { differencesOf, runsIn } from './generated-batches/differences.ts';
import { behaviours, faultsOf, fullBatch, randomApp, type App } from './generated-batches/random-app.ts';
import { runApps, type Observed, type WorkerSetup } from './generated-batches/run-apps.ts';

const signalSets = {
  'all signals': ['task_prerun', 'task_postrun', 'task_success', 'task_failure', 'task_retry', 'task_revoked'],
  'task_postrun only': ['task_postrun'],
  'no signals': [],
};

const setups = [
  { pool: 'prefork', broker: 'Redis', receivers: 'all signals', slots: 6 },
  { pool: 'prefork', broker: 'RabbitMQ', receivers: 'no signals', slots: 6 },
  { pool: 'threads', broker: 'Redis', receivers: 'all signals', slots: 4 },
  { pool: 'gevent', broker: 'RabbitMQ', receivers: 'all signals', slots: 6, image: { requirements: withGreenPools } },
  { pool: 'prefork', broker: 'RabbitMQ', receivers: 'all signals', slots: 1 },
  { pool: 'solo', broker: 'Redis', receivers: 'task_postrun only', slots: 1 },
  { pool: 'prefork', broker: 'Redis', receivers: 'no signals', slots: 1 },
  { pool: 'prefork', broker: 'Redis', receivers: 'task_postrun only', slots: 3 },
  { pool: 'prefork', broker: 'Redis', receivers: 'all signals', slots: 3, image: { release: '5.2.7' } },
  { pool: 'gevent', broker: 'Redis', receivers: 'no signals', slots: 6, image: { requirements: withGreenPools } },
  { pool: 'threads', broker: 'RabbitMQ', receivers: 'no signals', slots: 4 },
  { pool: 'solo', broker: 'RabbitMQ', receivers: 'all signals', slots: 1 },
] as const;

/** The setups take turns with this many consecutive seeds, which is enough for every fault of `random-app.ts`. */
const SEEDS_IN_TURN = faultsOf('prefork').length;
const FULL_RUN_SEEDS = 2 * SEEDS_IN_TURN * setups.length;
const seeds = seedsIn('ARPEGGIO_BATCH_SEEDS', `1-${isFullRun ? FULL_RUN_SEEDS : 2 * SEEDS_IN_TURN}`);
const seedsOf = (index: number) =>
  seeds.filter((seed) => Math.floor((seed - 1) / SEEDS_IN_TURN) % setups.length === index);

const redis = redisFixture();
/** The faults, behaviours and habits that have been in a run of several items. */
const shared = new Set<string>();

describe.concurrent.for(
  setups.map((setup, index) => ({ ...setup, index })).filter(({ index }) => seedsOf(index).length > 0),
)('a BatchTask ($pool, $broker, $receivers, concurrency $slots)', (row) => {
  const setup: WorkerSetup = { image: {}, ...row, signals: signalSets[row.receivers] };
  const rabbits = row.broker === 'RabbitMQ' ? [rabbitFixture(), rabbitFixture()] : [];
  const apps = seedsOf(row.index).map((seed) => randomApp(seed, row.pool));
  const oneBad = fullBatch('one-bad', [(row.index * 21) % 64]);
  const outage = fullBatch('outage', [...Array(64).keys()]);
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-generated-batches-'));
  let isFolderNeeded = false;
  afterAll(() => {
    if (!isFolderNeeded) rmSync(folder, { recursive: true });
  });

  test(
    'ends each call as a plain Celery worker does, within few runs',
    { timeout: 300_000 + 30_000 * apps.length },
    async ({ expect, onTestFailed }) => {
      onTestFailed(() => {
        isFolderNeeded = true;
        console.log(`The ledgers and the log are in ${folder}`);
      });
      // billiard takes any later death of a process that has had SIGUSR1 for a terminate, so those apps come last.
      const { early = [], late = [] } = Object.groupBy(apps, (app) =>
        app.terminateSignal === 'SIGUSR1' ? 'late' : 'early',
      );
      const run = (name: string, nth: number): Promise<Observed> => {
        const connection = withBroker(
          forRelease(setup.image.release, redis.connection(2 * row.index + nth)),
          rabbits[nth]?.url,
        );
        const side = { isPool: name === 'pool', connection, folder: join(folder, name) };
        return runApps(setup, side, [[oneBad], [outage], early, late]);
      };
      const [inPool, plain] = await Promise.all([run('pool', 0), run('plain', 1)]);

      expect.soft({ inPool: inPool.unended, plain: plain.unended }, 'unended calls').toEqual({ inPool: [], plain: [] });
      for (const app of [oneBad, outage, ...apps]) {
        const differences = differencesOf(app, inPool, plain);
        expect.soft(differences.length, reportOf(app, inPool, differences)).toBe(0);
        for (const each of sharedIn(app, inPool)) shared.add(each);
      }
      const sizesOf = (app: App) => runsIn(inPool.ledgerOf(app)).map(({ calls }) => calls.length);
      expect.soft([sizesOf(oneBad)[0], sizesOf(outage)[0]]).toEqual([64, 64]);
      expect
        .soft(sizesOf(oneBad).length, `runs for one bad item: ${sizesOf(oneBad).join(' ')}`)
        .toBeLessThanOrEqual(15);
      expect
        .soft(sizesOf(outage).length, `runs in an outage: ${sizesOf(outage).join(' ')}`)
        .toBeLessThanOrEqual(1.25 * 64);
    },
  );
});

test.runIf(seeds.length >= SEEDS_IN_TURN)('the generated faults have met calls that share a run', () => {
  if (seeds.length < FULL_RUN_SEEDS) {
    // Load decides which calls a batch gets, so a few seeds cannot promise each fault.
    expect(faultsOf('prefork').filter((fault) => shared.has(fault)).length).toBeGreaterThan(3);
    return;
  }
  const leftOut = ['isRefused', 'isIgnored', 'isPostponed', 'isRevoked'];
  const wanted = [...faultsOf('prefork'), ...behaviours.filter((each) => !leftOut.includes(each)), 'context'];
  expect(wanted.filter((each) => !shared.has(each))).toEqual([]);
});

function sharedIn(app: App, inPool: Observed): readonly string[] {
  const ids = runsIn(inPool.ledgerOf(app)).flatMap(({ calls }) => (calls.length > 1 ? calls : []));
  const members = app.calls.filter(({ id }) => ids.includes(id));
  return members.length === 0 ? [] : [...app.faults, app.wrapper, ...members.map(({ does }) => does)];
}

function reportOf(app: App, inPool: Observed, differences: readonly string[]): string {
  const { calls, ...options } = app;
  const positionOf = (id: string) => id.slice(app.name.length + 1);
  const runs = runsIn(inPool.ledgerOf(app)).map((run) => run.calls.map(positionOf).join(','));
  return [
    JSON.stringify(options),
    `calls: ${calls.map(({ id, does }) => `${positionOf(id)} ${does}`).join(', ')}`,
    `runs in the pool: ${runs.join(' | ')}`,
    ...differences.slice(0, 6),
    'number of differences',
  ].join('\n');
}
