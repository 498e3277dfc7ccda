import type { JsonText } from '#core/base/json-text.ts';
import { MemoryRunStore } from '#io/runs/memory/memory-run-store.ts';
import { withComposedCanvases } from '../canvas/random-loops.ts';
import { patchMethod } from './patch-method.ts';
import type { PlantedBug } from './planted-bug.ts';

/** Planted bugs, which the simulation must detect, in loops and waits. */
export const signalBugs: Readonly<Record<string, PlantedBug>> = {
  changesSignal: {
    what: 'a wait returns another value than the one that was signalled',
    within: 100,
    options: { kinds: [], swarm: withComposedCanvases, spoil: changesSignal },
  },
};

function changesSignal(): () => void {
  return patchMethod(
    MemoryRunStore.prototype,
    'storeSignal',
    (real) =>
      function (this: MemoryRunStore, run, write) {
        return real.call(this, run, { ...write, signal: { ...write.signal, value: '0' as JsonText } });
      },
  );
}
