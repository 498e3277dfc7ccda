import type { ResultStore } from '#io/results/result-store.ts';
import type { RunPorts } from '#operator/engine/ports/run-ports.ts';
import { smallWorld } from '../runner/exhaustive.ts';
import type { FaultKind } from '../kernel/faults.ts';
import type { PlantedBug } from './planted-bug.ts';
import { immutableChain } from './recovery-bugs.ts';
import type { SeedOptions } from '../runner/run-seed.ts';

/**
 * Planted bugs that a fault triggers, and that persist after it is over. They prove that the allowances for a fault end
 * in time: an allowance without an end would hide them.
 */
export const afterFaultBugs: Readonly<Record<string, PlantedBug>> = {
  deafAfterReconnect: {
    what: 'after a reconnect, the operator finds results only by its sweep',
    within: 40,
    options: { ...withEarlyFaults('SubscriberCut'), ports: deafAfterReconnect },
  },
  waryAfterFailure: {
    what: 'once a call to Redis has failed, every change of a run waits for a second',
    within: 40,
    options: { ...withEarlyFaults('RequestLost'), ports: waryAfterFailure },
  },
};

/** A world with a chain that keeps running long after the last fault. */
function withEarlyFaults(kind: FaultKind): SeedOptions {
  return smallWorld(immutableChain(30), { strengths: new Map([[kind, 0.2]]), faultsEndMs: 15_000, taskMs: 2_000 });
}

function deafAfterReconnect(ports: RunPorts): RunPorts {
  const subscribe: ResultStore['subscribe'] = (listener, options) => {
    let connects = 0;
    const onResult = (id: string, text: string): void => {
      if (connects === 1) listener.onResult(id, text);
    };
    const missed = (): void => {
      connects += 1;
      listener.missed();
    };
    return ports.results.subscribe({ onResult, missed }, options);
  };
  return { ...ports, results: { ...ports.results, subscribe } };
}

function waryAfterFailure(ports: RunPorts): RunPorts {
  const { store, clock } = ports;
  let hasFailed = false;
  const advance: typeof store.advance = async (run, request) => {
    if (hasFailed) await new Promise<void>((resolve) => clock.after(1_000, resolve));
    return store.advance(run, request).catch((error: unknown) => {
      hasFailed = true;
      throw error;
    });
  };
  return { ...ports, store: { ...store, advance } };
}
