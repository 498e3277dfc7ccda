import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { RunsMemory } from '#operator/engine/memory/runs-memory.ts';
import { leavingStore } from './leaving-store.ts';

const nothing = { run: 0, namespace: 0, all: 0 };

/** The ports of an operator that leaves every result in its run's store, until the moment in which it is needed. */
export function holdingNothing(ports: RunPorts): RunPorts {
  return { ...ports, store: leavingStore(ports.store), memory: new RunsMemory({ held: nothing }) };
}
