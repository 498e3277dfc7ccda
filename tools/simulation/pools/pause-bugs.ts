import { MemoryBroker } from '#io/brokers/memory/memory-broker.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import { falsifySizeFacts } from './falsify-size-facts.ts';
import { clientWith } from './pool-bugs.ts';
import { withCompetingPool } from './pool-config.ts';

/**
 * Planted bugs, which the simulation must detect, in three settings of a pool: `paused`, `preference` and
 * `idleTimeout`.
 */
export const pauseBugs: Readonly<Record<string, PlantedBug>> = {
  pausedPoolWorks: {
    what: 'the pods of a paused pool are not told to take no more tasks',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: pausedWhileBusy,
      spoil: () => patchMethod(MemoryBroker.prototype, 'cordon', () => () => Promise.resolve()),
    },
  },
  pauseCutsOff: {
    what: 'the pods of a paused pool are asked to stop, whatever they run',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: pausedWhileBusy,
      spoil: () => falsifySizeFacts(() => ({ workers: [], isConnectionClosed: false })),
    },
  },
  pauseAfterCrash: {
    what: 'an operator that does not know yet what the pods of a paused pool run asks them to stop',
    within: 50,
    options: {
      kinds: ['OperatorCrash'],
      pools: true,
      swarm: pausedWhileBusy,
      spoil: () => falsifySizeFacts(({ workers }) => (workers ? {} : { workers: [], isConnectionClosed: false })),
    },
  },
  blindToPreference: {
    what: 'the older pool gets the work first, whatever preference says',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: withPreferredPool,
      kube: (client) => clientWith(client, { told: (text) => text.replaceAll(/"preference":\d+/g, '"preference":1') }),
    },
  },
  hastyLastPod: {
    what: 'the last pod goes with all others, whatever idleTimeout says',
    within: 50,
    options: {
      kinds: [],
      pools: true,
      swarm: withIdleTimeout,
      kube: (client) =>
        clientWith(client, { told: (text) => text.replaceAll(/"idleTimeout":"[^"]*"/g, '"idleTimeout":"0s"') }),
    },
  },
};

const undisturbed = { deletes: 0, cancels: 0, deadlines: 0, queueComesLate: false };

function pausedWhileBusy(drawn: SwarmConfig): SwarmConfig {
  const changes = {
    edits: 0,
    limits: undefined,
    rolloutAtMs: undefined,
    startMs: 50,
    pollIntervalMs: 250,
  };
  const pool = drawn.pool && { ...drawn.pool, ...changes, pause: { fromMs: 4_000, toMs: 30_000 } };
  return { ...drawn, ...undisturbed, pool, taskMs: 3_000, size: { ...drawn.size, wide: 20, timers: 0 } };
}

/** The preferred pool serves no fewer queues than the other and is not older, so only `preference` favours it. */
function withPreferredPool(drawn: SwarmConfig): SwarmConfig {
  const changes = { minReplicas: 0, maxReplicas: 4, concurrency: 3, edits: 0, limits: undefined, pause: undefined };
  const pool = drawn.pool && withCompetingPool({ ...drawn.pool, ...changes, rolloutAtMs: undefined }, 'After');
  return { ...drawn, ...undisturbed, pool };
}

function withIdleTimeout(drawn: SwarmConfig): SwarmConfig {
  const changes = { minReplicas: 0, edits: 0, idleTimeoutMs: 40_000, scaleDownDelayMs: 0 };
  const pool = drawn.pool && {
    ...drawn.pool,
    ...changes,
    limits: undefined,
    pause: undefined,
    rolloutAtMs: undefined,
  };
  return { ...drawn, ...undisturbed, pool };
}
