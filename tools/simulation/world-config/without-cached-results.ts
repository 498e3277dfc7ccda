import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { RunsMemory } from '#operator/engine/memory/runs-memory.ts';
import { lengthsOnlyStore } from './lengths-only-store.ts';

const zeroBudget = { run: 0, namespace: 0, all: 0 };

/**
 * Gives a simulated operator no memory budget for results. It leaves every result in the run store, and fetches it only
 * when it is needed.
 */
export function withoutCachedResults(ports: RunPorts): RunPorts {
  return { ...ports, store: lengthsOnlyStore(ports.store), memory: new RunsMemory({ held: zeroBudget }) };
}
