import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { BASE_IMAGE } from '../../../tools/cluster/base-images.ts';
import { REDIS_IMAGE } from '../../../tools/cluster/redis-image.ts';

const read = (...path: string[]): string => readFileSync(join(REPOSITORY, ...path), 'utf8');
const pinned = /^(\S+)@sha256:[0-9a-f]{64}$/;

test.each(['operator', 'worker-image'])(
  'the Dockerfile in %s uses pinned base images, which the tests provide under the same names',
  (folder) => {
    const bases = [...read(folder, 'Dockerfile').matchAll(/^ARG \w+_IMAGE=(\S+)$/gm)].map(([, name = '']) => name);
    expect(bases.map((name) => pinned.exec(name)?.[1])).toEqual([expect.stringMatching(/node:24-/), BASE_IMAGE]);
  },
);

test("the Helm chart's Redis image is pinned, and the tests provide it under the same name", () => {
  const { redis } = load(read('charts', 'arpeggio', 'values.yaml')) as { redis: { image: string } };
  expect(pinned.exec(redis.image)?.[1]).toBe(REDIS_IMAGE);
});
