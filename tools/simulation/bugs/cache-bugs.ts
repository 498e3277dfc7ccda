import { Grouping } from '#core/runs/workflow/state/item-groups.ts';
import type { CacheStore } from '#io/cache/cache-store.ts';
import { MemoryCacheStore } from '#io/cache/memory/memory-cache-store.ts';
import { ItemSorter } from '#operator/engine/cache/item-sorter.ts';
import { SharedCalls } from '#operator/engine/cache/shared-calls.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { sequentialCalls, equalCalls, shiftedBatches, unequalCalls } from '../canvas/fixed-maps.ts';
import { smallWorld } from '../runner/exhaustive.ts';
import type { PlantedBug } from './planted-bug.ts';
import { patchMethod } from './patch-method.ts';

const sequential = smallWorld(sequentialCalls);
const slow = { taskMs: 1_500, workers: 3 };
const lossy = smallWorld(sequentialCalls, { strengths: new Map([['AnswerLost', 0.15]]), faultsEndMs: 60_000 });

/**
 * Planted bugs in the task cache, which the simulation must detect. They lie just outside what the allowances
 * `CacheAfterFault` and `SameCall` permit.
 */
export const cacheBugs: Readonly<Record<string, PlantedBug>> = {
  everFresh: {
    what: 'an entry of the cache is used after its ttl',
    within: 20,
    options: { ...sequential, spoil: ignoreTtl },
  },
  keepsNothing: {
    what: 'results are not written to the cache',
    within: 20,
    options: { ...sequential, spoil: () => patchCacheStore('put', (keep) => keep([])) },
  },
  equalCallsRace: {
    what: 'a call is sent although an equal one is in flight',
    within: 20,
    options: {
      ...smallWorld(equalCalls, slow),
      spoil: () => patchMethod(SharedCalls.prototype, 'senderOf', () => () => undefined),
    },
  },
  anyCallHolds: {
    what: 'a call waits while any cached call is in flight, also one with other arguments',
    within: 20,
    options: { ...smallWorld(unequalCalls, slow), spoil: anyCallHolds },
  },
  hitsStayInBatches: {
    what: 'cached items are sent along with the new ones beside them',
    within: 20,
    options: {
      ...smallWorld(shiftedBatches),
      spoil: () => patchMethod(ItemSorter.prototype, 'groupsOf', () => () => ({})),
    },
  },
  hitsComeFirst: {
    what: 'the results of a map stand in the order of its batches, and not of its items',
    within: 20,
    options: { ...smallWorld(shiftedBatches), spoil: () => patchMethod(Grouping.prototype, 'ranges', () => byMember) },
  },
  wrongEntry: {
    what: 'after an answer was lost, the cache gives the entry that it gave before',
    within: 20,
    options: { ...lossy, ports: wrongEntry },
  },
};

function patchCacheStore<Name extends 'find' | 'put'>(
  name: Name,
  instead: (real: CacheStore[Name], ...args: Parameters<CacheStore[Name]>) => unknown,
): () => void {
  return patchMethod(MemoryCacheStore.prototype, name, (real) => {
    return function (this: MemoryCacheStore, ...args: Parameters<CacheStore[Name]>) {
      return instead(real.bind(this) as CacheStore[Name], ...args);
    } as MemoryCacheStore[Name];
  });
}

function* byMember(this: Grouping): ReturnType<Grouping['ranges']> {
  for (let nth = 0; nth < this.count; nth += 1) yield { nth, from: 0, count: this.sizeOf(nth) };
}

function ignoreTtl(): () => void {
  const undo = [
    patchCacheStore('put', (keep, entries) => keep(entries.map((entry) => ({ ...entry, ttlMs: Infinity })))),
    patchCacheStore('find', (find, lookups, run) =>
      find(
        lookups.map((each) => ({ ...each, maxAgeMs: Infinity })),
        run,
      ),
    ),
  ];
  return () => undo.forEach((each) => each());
}

/** Makes all calls that are in flight or waiting share one cache key. */
function anyCallHolds(): () => void {
  const undo = (['senderOf', 'sent', 'ended', 'watch'] as const).map((name) =>
    patchMethod(SharedCalls.prototype, name, (real) => {
      return function (this: SharedCalls, key: string, ...rest: unknown[]) {
        if (name !== 'senderOf') Reflect.apply(real, this, [key, ...rest]);
        return Reflect.apply(real, this, ['', ...rest]) as never;
      };
    }),
  );
  return () => undo.forEach((each) => each());
}

function wrongEntry(ports: RunPorts): RunPorts {
  const { store } = ports.cache;
  let last: Awaited<ReturnType<CacheStore['find']>>[number] = undefined;
  let hasFailed: boolean = false;
  const find: CacheStore['find'] = async (lookups, run) => {
    const found = await store.find(lookups, run).catch((error: unknown) => {
      hasFailed = true;
      throw error;
    });
    if (hasFailed) return found.map((each) => last ?? each);
    last = found.findLast((each) => each !== undefined) ?? last;
    return found;
  };
  const faultyStore = {
    find,
    peek: store.peek.bind(store),
    put: store.put.bind(store),
    dropValues: store.dropValues.bind(store),
  };
  return { ...ports, cache: { ...ports.cache, store: faultyStore } };
}
