import { hashOf } from '../../../tools/simulation/kernel/seeded-random.ts';

/** What a call does. It fails if `result` is undefined. */
export interface Behaviour {
  readonly ms: number;
  readonly result: unknown;
}

const resultsOf = (items: unknown, hash: number): number[] =>
  (Array.isArray(items) ? items : []).map((_, at) => (hash + at) % 1000);

/** The result of each task, from a hash of the call. So a wrong argument changes everything after it. */
const results: Readonly<Record<string, (hash: number, first: unknown, attempt: number) => unknown>> = {
  work: (hash) => hash % 1000,
  shaky: (hash) => (hash % 5 < 2 ? undefined : hash % 1000),
  flaky: (hash, _, attempt) => (attempt < hash % 3 ? undefined : hash % 1000),
  broken: () => undefined,
  list: (hash) => Array.from({ length: [0, 1, 2, 3, 3, 4, 4][hash % 7]! }, (_, at) => (hash >>> (3 * at + 4)) % 6),
  embed: (hash, items) => resultsOf(items, hash),
  sloppy: (hash, items, attempt) => {
    const right = resultsOf(items, hash);
    return [right, right, right, right.slice(1), [...right, 0], 7, undefined, attempt > 0 ? right : undefined][
      hash % 8
    ];
  },
  errback: () => 0,
  cleanUp: () => 0,
};

export const taskNames = Object.keys(results);

/** The same for the model and for the real worker. Calls that differ hardly ever end at the same moment. */
export function behaviourOf(task: string, args: readonly unknown[], attempt: number): Behaviour {
  // The arguments of these two hold ids, which the model does not know.
  const call = task === 'errback' || task === 'cleanUp' ? task : JSON.stringify([task, args]);
  return {
    ms: 100 * (100 + (hashOf(call, attempt + 1) % 1900)),
    result: results[task]!(hashOf(call, 0), args[0], attempt),
  };
}
