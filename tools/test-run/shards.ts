// Divides the tests into shards that take about equally long, for `npm test -- --shard`.
import { stagesOf } from './lanes.ts';
import { SUITES } from './request.mjs';
import type { TestFile } from './test-files.ts';

/** `usual-times.json` has only the files that take ten seconds or more. */
const SHORT_FILE_SECONDS = 2;
const STATIC_CHECKS_SECONDS = 130;

export type Shard = { readonly files: TestFile[]; seconds: number };

/**
 * Gives each file, longest first, to the shard that has the least so far. A file counts for its share of the files that
 * its suite runs at a time. The first shard also has the static checks.
 */
export function shardsOf(files: readonly TestFile[], count: number, times: Readonly<Record<string, number>>): Shard[] {
  const batches = stagesOf(SUITES).flat(2);
  const secondsOf = ({ path, suite }: TestFile): number =>
    (times[path] ?? SHORT_FILE_SECONDS) / (batches.find(({ suites }) => suites.includes(suite))?.fileConcurrency ?? 1);
  const shards = Array.from({ length: count }, (_, at): Shard => ({
    files: [],
    seconds: at === 0 ? STATIC_CHECKS_SECONDS : 0,
  }));
  for (const file of files.toSorted((one, other) => secondsOf(other) - secondsOf(one))) {
    const shortest = shards.reduce((least, shard) => (shard.seconds < least.seconds ? shard : least));
    shortest.files.push(file);
    shortest.seconds += secondsOf(file);
  }
  return shards;
}
