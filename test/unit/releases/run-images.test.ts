import { expect, test } from 'vitest';
import { emptyCharge } from '#core/reports/cost/charges.ts';
import { packRunCost, unpackRunCost, withCharges, type RunCost } from '#core/reports/cost/run-cost.ts';
import { parseImages, releaseWarnings } from '#core/pools/releases/run-images.ts';
import type { RanImage } from '#core/resources/workflow/releases.ts';

const ran = (release: string, image = `shop:${release}`, pool = 'shop'): RanImage => ({ pool, image, release });
const charged = (before: RunCost | undefined, step: number, ...ranOn: RanImage[]): RunCost | undefined =>
  unpackRunCost(
    packRunCost(withCharges(before, new Map([[step, { ...emptyCharge('r', step, 't'), interrupted: 1, ranOn }]]))),
  );

test("a run's stored resource usage lists which steps ran on each container image, without losing its other totals", () => {
  const cost = charged(charged(charged(undefined, 2, ran('1')), 1, ran('1'), ran('2')), 3);
  expect(cost?.images).toEqual([
    { ...ran('1'), steps: [1, 2] },
    { ...ran('2'), steps: [1] },
  ]);
  expect([cost?.steps.length, cost?.total.interrupted]).toEqual([3, 3]);
});

test("malformed records of a run's container images in Redis are ignored", () => {
  expect(parseImages([null, 3, { ...ran('1'), steps: ['x'] }, { steps: [] }])).toEqual([]);
});

test.for<[string, RanImage[], string[]]>([
  ['two images in one pool', [ran('1'), ran('2')], ['steps ran on 2 releases of WorkerPool shop: shop:1, shop:2']],
  [
    'two releases of one image',
    [ran('1', 'shop'), ran('2', 'shop')],
    ['steps ran on 2 releases of WorkerPool shop: shop (release 1), shop (release 2)'],
  ],
  ['two pools', [ran('1'), ran('2', 'gpu:2', 'gpu')], []],
  ['two default images of one release, as after an upgrade', [ran('1', 'worker:8'), ran('1', 'worker:9')], []],
  ['a pod whose release is unknown', [ran('1'), ran('')], []],
])(
  'a run gets a warning only if its steps ran on several releases of the same worker pool: %s',
  ([, images, warnings]) => {
    expect(
      releaseWarnings(
        {},
        images.map((each) => ({ ...each, steps: [0] })),
      ),
    ).toEqual(warnings);
  },
);

test('a run gets a warning if steps ran on an older release of a pool than the run waited for, as after a rollback', () => {
  const since = '2027-01-01T00:00:00Z';
  const releases = [{ pool: 'shop', release: '2', replaces: ['1'], olderPods: 0, since, progressAt: since }];
  const warningsOn = (image: RanImage) => releaseWarnings({ releases }, [{ ...image, steps: [0] }]);
  expect(warningsOn(ran('1'))).toEqual([
    'steps ran on an older release of WorkerPool shop than the run waited for: shop:1',
  ]);
  expect([ran('2'), ran('3'), ran('1', 'gpu:1', 'gpu')].flatMap(warningsOn)).toEqual([]);
});
