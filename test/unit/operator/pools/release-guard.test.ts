import { describe, expect, test } from 'vitest';
import type { EndedAttempt } from '#core/attempts/aggregate/recorded-attempt.ts';
import { withAttempts, type TaskProfile } from '#core/attempts/aggregate/task-profile.ts';
import type { ReleaseFacts } from '#core/release-health/judge-release.ts';
import { workerPoolStatusSchema, type WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { setTroubleGauges } from '#core/telemetry/trouble-gauges.ts';
import { findTroubles } from '#core/why/doctor/troubles.ts';
import { whyPool } from '#core/why/pools/why-pool.ts';
import { ReleaseGuard } from '#operator/controllers/worker-pool/release-guard.ts';
import { PoolOutcomes } from '#operator/observed/releases/pool-outcomes.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { poolRow } from '../../../../dashboard/server/rows/pool-row.ts';
import { at, pool, ready } from '../../../support/fixtures/why-objects.ts';

/** `.` is a success, and `r` a retry. */
const errors: Readonly<Record<string, string>> = {
  m: "ModuleNotFoundError('templates')",
  x: "TypeError('bad')",
  c: "ConnectionError('db')",
  r: 'Retry()',
};

/** A pool that has run the task `receipt` with these outcomes on the image 1, and has just been given the image 2. */
function releasedPool(before = '.'.repeat(20), undoFailingRelease = true) {
  const profiles = new Map<string, TaskProfile>();
  const base = pool('shop', { conditions: [ready], replicas: 1, readyReplicas: 1 });
  const specOf = (image: number) => ({ ...base.spec, image: `shop:${image}`, undoFailingRelease });
  let object: WorkerPool = { ...base, spec: specOf(1) };
  let nowMs = Date.parse(at);
  const poolOutcomes = new PoolOutcomes();
  const newGuard = () =>
    new ReleaseGuard({ events: { recordEvent: () => undefined } as never, nowMs: () => nowMs, poolOutcomes });
  let guard = newGuard();
  const reconcile = (restoreProblem?: ReleaseFacts['restoreProblem']): void => {
    guard.judge(object, { image: object.spec.image!, restartedAt: undefined, restoreProblem }, nowMs);
    object = { ...object, status: workerPoolStatusSchema.parse({ ...base.status, ...guard.status }) };
  };
  poolOutcomes.onChange = () => reconcile();
  const run = (image: number, outcomes: string, task = 'receipt'): void => {
    const release = templateHashOf(specOf(image));
    for (const outcome of outcomes) {
      nowMs += 1_000;
      const state = { '.': 'Succeeded', r: 'Retried' }[outcome] ?? 'Failed';
      const where = { pod: 'pod', pool: 'shop', revision: release, image: `shop:${image}`, release };
      const attempt = {
        task,
        state,
        error: errors[outcome],
        beganAtMs: nowMs - 1,
        endedAtMs: nowMs,
        at: where,
      } as EndedAttempt;
      profiles.set(task, withAttempts(profiles.get(task), [attempt]));
      poolOutcomes.record(base.metadata.namespace, new Map([[task, [attempt]]]), profiles, nowMs);
    }
  };
  const release = (image: number): void => {
    object = { ...object, spec: specOf(image) };
    reconcile();
  };
  const wait = (minutes: number): void => {
    nowMs += minutes * 60_000;
    reconcile();
  };
  const changeLeader = (): void => {
    guard = newGuard();
    reconcile();
  };
  reconcile();
  run(1, before);
  release(2);
  const health = () => object.status?.releaseHealth;
  return { run, release, wait, reconcile, changeLeader, health, verdict: () => health()?.verdict, pool: () => object };
}

test.for([
  ['five failures from the start', '.'.repeat(20), 'xxxxx', 'Undone'],
  ['four failures', '.'.repeat(20), 'xxxx', undefined],
  ['retries', '.'.repeat(20), 'r'.repeat(30), undefined],
  ['failures after the task has worked', '.'.repeat(20), `....${'c'.repeat(50)}`, undefined],
  ['a few failures after one success', '.'.repeat(20), '.xxxxxx', 'Failing'],
  ['a few errors of the network', '.'.repeat(20), 'c'.repeat(14), 'Failing'],
  ['many errors of the network', '.'.repeat(20), 'c'.repeat(15), 'Undone'],
  ['many failures among successes', '.'.repeat(20), 'xx.'.repeat(8), 'Undone'],
  ['failures of a task that often failed before', 'x.'.repeat(10), 'cccccc', undefined],
  ['an outage that began before the release', `${'.'.repeat(20)}cc`, 'c'.repeat(30), undefined],
  ['another error than that of an outage before the release', `${'.'.repeat(20)}cc`, 'cccmmmmm', 'Undone'],
  ['failures of a task that is new', '', 'x'.repeat(14), 'Failing'],
] as const)(
  "the operator decides from task outcomes whether a pool's new release is failing and must be rolled back, given %s",
  ([, before, after, verdict]) => {
    const shop = releasedPool(before);
    shop.run(2, after);
    expect(shop.verdict()).toBe(verdict);
  },
);

test("a pool's new release is not rolled back for an error that also hits a task which had already succeeded on that release", () => {
  const shop = releasedPool();
  shop.run(2, '....ccc', 'frequent');
  shop.run(2, 'cccccc');
  expect(shop.verdict()).toBeUndefined();
});

test("a pool's release that has run tasks successfully is not rolled back for later connection errors, even after the operator's leader changes", () => {
  const shop = releasedPool();
  shop.run(2, '.'.repeat(10));
  shop.changeLeader();
  shop.run(2, 'c'.repeat(30));
  expect(shop.verdict()).toBeUndefined();
});

test("a pool's failing release is reported but not rolled back if it has been completing tasks for over an hour", () => {
  const shop = releasedPool();
  shop.run(2, '.', 'other');
  shop.wait(61);
  shop.run(2, 'mmmmm');
  expect(whyPool(shop.pool()).sentence).toContain('cannot undo the release by itself, because it had completed tasks');
});

test("if two releases of a pool fail in a row, the second one's task failure rate is compared with the last release that worked", () => {
  const shop = releasedPool(undefined, false);
  shop.run(2, 'x'.repeat(100));
  shop.release(3);
  shop.run(3, 'xxxxx');
  expect(shop.health()).toMatchObject({ previous: { image: 'shop:1' }, tasks: [{ before: { failed: 0, total: 20 } }] });
});

test("a pool's release is no longer reported as failing once the failing task succeeds", () => {
  const shop = releasedPool(undefined, false);
  shop.run(2, 'cccccc...');
  expect(shop.verdict()).toBeUndefined();
});

describe("a pool's release that was rolled back because its tasks failed", () => {
  test('gets one more try if an outage could explain its failures', () => {
    const shop = releasedPool();
    for (const verdict of ['Resumed', 'Undone']) {
      shop.run(2, 'xxxxx');
      shop.run(1, '.....');
      shop.wait(9);
      expect(shop.verdict()).toBe('Undone');
      shop.wait(2);
      expect(shop.verdict()).toBe(verdict);
    }
  });

  test.for([
    { when: 'code is missing', between: '', failures: 'mmmm' },
    { when: 'older pods completed the task between its failures', between: '...', failures: 'xxxx' },
  ])('is not rolled out again if $when', ({ between, failures }) => {
    const shop = releasedPool();
    shop.run(2, failures.slice(0, 1));
    shop.run(1, between);
    shop.run(2, failures);
    shop.changeLeader();
    shop.run(1, '.....');
    shop.wait(48 * 60);
    expect(shop.verdict()).toBe('Undone');
  });

  test('is rolled out again if the previous release now fails too, even with another error', () => {
    const shop = releasedPool();
    shop.run(2, 'xxxxx');
    shop.run(1, 'ccccc');
    shop.run(2, 'x'.repeat(30));
    expect(shop.health()).toMatchObject({ verdict: 'Resumed', resumedFor: 'BothFail' });
  });

  test('is rolled out again if an outage that began before the release also makes the previous release fail', () => {
    const shop = releasedPool(`${'.'.repeat(10)}${'c'.repeat(30)}`);
    shop.changeLeader();
    shop.run(2, 'c'.repeat(40));
    expect(shop.verdict()).toBe('Undone');
    shop.run(1, 'ccccc');
    expect(shop.verdict()).toBe('Resumed');
  });

  test('stays rolled back if the previous release first works and only later hits an outage', () => {
    const shop = releasedPool();
    shop.run(2, 'mmmmm');
    shop.run(1, `.....${'c'.repeat(50)}`);
    expect(shop.verdict()).toBe('Undone');
  });

  test('is rolled out again, and is not rolled back a second time, if the pods of the previous release cannot start', () => {
    const shop = releasedPool();
    shop.run(2, 'mmmmm');
    shop.reconcile('CannotStart');
    shop.run(2, 'mmmmm');
    expect(shop.health()).toMatchObject({ verdict: 'Failing', resumedFor: 'CannotRestore' });
  });
});

test("`kubectl arpeggio doctor`, the dashboard and the alert's metric name a failing release, its failing task and the earlier failure rate", () => {
  const shop = releasedPool(`x${'.'.repeat(39)}`, false);
  shop.run(2, 'm'.repeat(12));
  const sentence =
    'WorkerPool shop has a failing release: since the release shop:2, receipt has failed 12 of 12 times with ' +
    'ModuleNotFoundError (before: 1 of 40). Release a fix, or go back to shop:1; spec.undoFailingRelease: true does that';
  for (const seen of [shop.pool(), poolRow(shop.pool()).seen])
    expect(findTroubles({ pools: [seen] }).map(({ why }) => why.sentence)).toEqual([sentence]);
  const series: unknown[] = [];
  setTroubleGauges({ pools: [shop.pool()] }, (...each) => series.push(each));
  const labels = { pool: 'shop', task: 'receipt', release: 'shop:2', failed_before: '1 of 40', state: 'Failing' };
  expect(series).toContainEqual(['arpeggio_pool_release_failures', expect.objectContaining(labels), 12]);
});

test('`kubectl arpeggio why` does not call a pool normal while nearly all its recent tasks fail, until tasks succeed or an hour passes', () => {
  const shop = releasedPool();
  const isNormal = () => whyPool(shop.pool()).sentence.includes('running normally');
  shop.run(2, `${'.'.repeat(50)}cccc.cccc`);
  shop.changeLeader();
  expect([isNormal(), whyPool(shop.pool()).others?.[0]?.sentence]).toEqual([
    false,
    expect.stringMatching(/^8 of the last 10/),
  ]);
  shop.run(2, '...');
  expect(isNormal()).toBe(true);
  shop.run(2, 'c'.repeat(10));
  shop.wait(61);
  expect(isNormal()).toBe(true);
});
