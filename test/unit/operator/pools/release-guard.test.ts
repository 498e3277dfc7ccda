import { describe, expect, test } from 'vitest';
import { setTroubleGauges } from '#core/reports/telemetry/trouble-gauges.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { describeUndoneRelease } from '#core/reports/why/pools/failing-tasks.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { poolRow } from '../../../../dashboard/server/rows/pool-row.ts';
import { openQueue, releasedPool } from '../../../support/fixtures/guarded-pools.ts';

test.for([
  ['five failures from the start', '.'.repeat(20), 'xxxxx', 'Undone'],
  ['four failures', '.'.repeat(20), 'xxxx', undefined],
  ['retries', '.'.repeat(20), 'R'.repeat(30), undefined],
  ['retries for missing code', '.'.repeat(20), 'MMMMM', 'Undone'],
  ['retries for a missing export, attribute or library', '.'.repeat(20), 'EASEA', 'Undone'],
  ['retries that pass an unknown task on', '.'.repeat(20), 'N'.repeat(30), undefined],
  ['deaths for lack of memory', '.'.repeat(20), 'OOOOO', 'Undone'],
  ['attempts that were lost with their node', '.'.repeat(20), 'L'.repeat(30), undefined],
  ['a few errors with a network error code', '.'.repeat(20), 'e'.repeat(14), 'Failing'],
  ['network errors among successes', '.'.repeat(20), 'cc.'.repeat(14), 'Failing'],
  ['very many network errors among successes', '.'.repeat(20), 'cc.'.repeat(15), 'Undone'],
  ['another network error than that of an outage', `${'.'.repeat(20)}cc`, 'e'.repeat(30), undefined],
  ['failures after the task has worked', '.'.repeat(20), `....${'c'.repeat(50)}`, undefined],
  ['a few failures after one success', '.'.repeat(20), '.xxxxxx', 'Failing'],
  ['a few network errors', '.'.repeat(20), 'c'.repeat(14), 'Failing'],
  ['many network errors', '.'.repeat(20), 'c'.repeat(15), 'Undone'],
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

test.for([
  ['one that its owner has left for an older one', '2..... 1 3xxxxx', 'shop:1'],
  ['one that its owner has left again after returning to it', '2..... 3..... 1 3 2 4xxxxx', 'shop:2'],
  ['no release to which its owner has returned', '2..... 1 2 3xxxxx', 'shop:2'],
  ['one on which the task has only failed', '2xx 3xxxxx', 'shop:1'],
  ['one on which the task has not run', '2 3xxxxx', 'shop:1'],
  ['one that was undone', `2${'xx.'.repeat(12)} 3xxxxx`, 'shop:1'],
  ['no release on which the task worked', '2..... 3xxxxx', 'shop:2'],
] as const)('an undo goes back through the releases of a pool, and skips %s', ([, history, restored]) => {
  const shop = releasedPool();
  for (const [image = '', ...outcomes] of history.split(' ')) {
    shop.release(Number(image));
    shop.changeLeader();
    if (outcomes.length > 0) shop.run(Number(image), '.', 'mail');
    shop.run(Number(image), outcomes.join(''));
  }
  expect(shop.restored()).toBe(restored);
});

test('a release is withdrawn if its image is reverted together with another change', () => {
  const shop = releasedPool();
  shop.run(2, '.....');
  shop.release(1, { concurrency: 7 });
  shop.release(3);
  shop.run(3, 'xxxxx');
  expect(shop.restored()).toBe('shop:1');
});

test('nothing is undone if the failing task has worked only on a withdrawn release', () => {
  const shop = releasedPool('');
  shop.run(2, '.'.repeat(20));
  shop.release(1);
  shop.release(3);
  shop.run(3, 'm'.repeat(30));
  expect(whyPool(shop.pool()).sentence).toContain('no earlier release is known to complete these tasks');
});

test('the messages on an undo name the ConfigMaps, the Secrets and the tag that both releases use', () => {
  const shop = openQueue().addPool('shop');
  shop.reconcile({ sources: ['ConfigMap rates', 'Secret db-1'] });
  shop.run(1, '.....');
  shop.release(1, { concurrency: 7 });
  shop.reconcile({ sources: ['ConfigMap rates', 'Secret db-2'] });
  shop.run(1, 'xxxxxxx');
  expect(describeUndoneRelease(shop.health()!, shop.pool().metadata)).toContain(
    'Both releases use ConfigMap rates and the tag shop:1, whose earlier content an undo cannot restore',
  );
});

test('the counts of a failing task stay in the history when Redis loses them', () => {
  const queue = openQueue();
  const shop = queue.addPool('shop');
  shop.run(1, '.'.repeat(20));
  for (const image of [2, 3]) {
    shop.release(image);
    shop.run(image, 'xxxxx');
    expect(shop.restored()).toBe('shop:1');
    queue.loseCounts();
    shop.changeLeader();
  }
});

test("a pool's history has its last ten releases", () => {
  const shop = releasedPool();
  for (let image = 3; image <= 12; image += 1) shop.release(image);
  expect(
    shop
      .health()
      ?.history?.map(({ image }) => image.slice(5))
      .join(),
  ).toBe('12,11,10,9,8,7,6,5,4,3');
});

test.for([
  ['before its first task', '', 'xxxxx', 'Undone'],
  ['after its undo', 'xxxxx', '', 'Undone'],
  ['while it fails with a few network errors', 'cccccc', 'c', 'Failing'],
] as const)('a release that 0.9.0 has recorded %s keeps its state and its target', ([, before, after, verdict]) => {
  const shop = releasedPool();
  shop.run(2, before);
  shop.upgrade();
  shop.run(2, after);
  expect(shop.health()).toMatchObject({ verdict, previous: { image: 'shop:1' }, tasks: [{ before: { total: 20 } }] });
});

test('one death for lack of memory counts once against a release, however many attempts it ends', () => {
  const shop = releasedPool();
  shop.run(2, 'OOOO', 'receipt', 8);
  expect(shop.verdict()).toBeUndefined();
  shop.run(2, 'O', 'receipt', 8);
  expect(shop.verdict()).toBe('Undone');
});

describe('a release whose pods are in a crash loop for lack of memory', () => {
  test('is undone at the fifth death, and stays so once its second try has ended alike', () => {
    const shop = releasedPool();
    for (const verdict of ['Resumed', 'Undone']) {
      shop.reconcile({ memoryKills: 4 });
      expect(shop.restored()).toBeUndefined();
      shop.reconcile({ memoryKills: 5 });
      shop.changeLeader();
      expect(shop.restored()).toBe('shop:1');
      shop.run(1, '.....');
      shop.wait(11);
      expect(shop.verdict()).toBe(verdict);
    }
  });

  test('is not suspected if the task that runs out of memory has worked on it', () => {
    const shop = releasedPool();
    shop.run(2, '.....OOOOO');
    shop.reconcile({ memoryKills: 5 });
    expect(shop.verdict()).toBeUndefined();
  });

  test('is not suspected if it has completed tasks for over an hour', () => {
    const shop = releasedPool();
    shop.run(2, '.');
    shop.wait(61);
    shop.reconcile({ memoryKills: 9 });
    expect(shop.verdict()).toBeUndefined();
  });
});

describe('a pool that shares its queue and its image with one that has run the tasks', () => {
  function releasedPools(image = 2) {
    const { addPool } = openQueue();
    const steady = addPool('steady');
    const overflow = addPool('overflow', { concurrency: 7 });
    steady.run(1, '.'.repeat(20));
    steady.release(2);
    overflow.release(image);
    return { steady, overflow };
  }

  test('undoes the release without a failure of its own, and tries it again when the other pool does', () => {
    const { steady, overflow } = releasedPools();
    steady.run(2, 'xxxxx');
    overflow.changeLeader();
    expect(overflow.health()).toMatchObject({ verdict: 'Undone', tasks: [{ pool: 'steady', before: { total: 20 } }] });
    steady.run(1, '.....');
    overflow.wait(11);
    expect(overflow.restored()).toBe('shop:1');
    steady.wait(0);
    overflow.wait(0);
    expect([steady.verdict(), overflow.verdict()]).toEqual(['Resumed', undefined]);
  });

  test('keeps a release that has completed tasks in the other pool for over an hour', () => {
    const { steady, overflow } = releasedPools();
    steady.run(2, '.', 'other');
    steady.wait(61);
    steady.run(2, 'mmmmm');
    overflow.wait(0);
    expect([steady.verdict(), overflow.restored()]).toEqual(['Failing', undefined]);
  });

  test("keeps its own settings if the other pool's new settings fail", () => {
    const { steady, overflow } = releasedPools();
    steady.run(2, '.'.repeat(20));
    overflow.release(2, { concurrency: 8 });
    steady.release(2, { concurrency: 9 });
    steady.run(2, 'xxxxx');
    overflow.wait(0);
    expect([steady.verdict(), overflow.verdict()]).toEqual(['Undone', undefined]);
  });

  test("compares its own failures with the other pool's record", () => {
    const { overflow } = releasedPools();
    overflow.run(2, 'xxxxx');
    expect(overflow.restored()).toBe('shop:1');
  });

  test('is not undone for failures of a task that works on that image in the other pool', () => {
    const { steady, overflow } = releasedPools();
    steady.run(2, '.....');
    overflow.run(2, 'c'.repeat(30));
    expect(overflow.restored()).toBeUndefined();
  });

  test.for([
    ['it has another image', 3, '', 'xxxxx'],
    ['it completes tasks itself', 2, '.', 'xxxxx'],
    ['the other pool lacks memory', 2, '', 'OOOOO'],
  ] as const)('does not follow if %s', ([, image, own, others]) => {
    const { steady, overflow } = releasedPools(image);
    overflow.run(image, own);
    steady.run(2, others);
    expect([steady.verdict(), overflow.verdict()]).toEqual(['Undone', undefined]);
  });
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
    shop.reconcile({ restoreProblem: { kind: 'CannotStart', message: 'the image cannot be pulled' } });
    shop.run(2, 'mmmmm');
    expect(shop.health()).toMatchObject({ verdict: 'Failing', resumedFor: 'CannotRestore' });
    expect(whyPool(shop.pool()).sentence).toContain('could not be restored: the image cannot be pulled');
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
