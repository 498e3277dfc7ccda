import { RouteCache } from '#operator/engine/ports/route.ts';
import { RunRoutes } from '#operator/engine/ports/run-routes.ts';
import { withRetryQueue } from '../world-config/escalation.ts';
import { SeededRandom } from '../kernel/seeded-random.ts';
import type { PlantedBug } from './planted-bug.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from './patch-method.ts';

/**
 * Planted bugs, which the simulation must detect, in retries that go to their own queue (`escalateTo`). Routing has no
 * port to wrap, so each bug patches its methods.
 */
export const escalationBugs: Readonly<Record<string, PlantedBug>> = {
  wrongPlace: {
    what: 'when an attempt fails its place is given back in the queue of the next one',
    within: 50,
    options: { kinds: [], swarm: withPausedRetryQueue, spoil: releaseInWrongQueue },
  },
  neverEscalates: {
    what: 'a retry goes where its first attempt went',
    within: 50,
    options: { kinds: [], swarm: withPausedRetryQueue, spoil: () => routedAs(() => ({ attempt: 0, lost: 0 })) },
  },
  lossEscalates: {
    what: 'an attempt after one whose message was lost goes to the queue for retries',
    within: 50,
    options: {
      kinds: [],
      swarm: (drawn) => ({ ...withPausedRetryQueue(drawn), strengths: new Map([['MessageVanishes', 0.3]]) }),
      spoil: () => routedAs(({ attempt }) => ({ attempt, lost: 0 })),
    },
  },
};

/** All items of a wide map fail at first. There are many workers, but for a while none takes the retries. */
function withPausedRetryQueue(drawn: SwarmConfig): SwarmConfig {
  const { size } = withRetryQueue(new SeededRandom(1, 'escalation'), drawn);
  const escalation = { workers: 1, slowness: 1, pausedUntilMs: 30_000, comesAtMs: 0 };
  const undisturbed = { deletes: 0, cancels: 0, suspends: 0, deadlines: 0, pool: undefined };
  return {
    ...drawn,
    ...undisturbed,
    escalation,
    workers: 8,
    knowsSlots: true,
    taskMs: 300,
    size: { ...size, wide: 60 },
  };
}

function releaseInWrongQueue(): () => void {
  return patchMethod(
    RunRoutes.prototype,
    'findForEndedAttempt',
    () =>
      function (this: RunRoutes, ...[plan, { state }, slot, routes]: Parameters<RunRoutes['findForEndedAttempt']>) {
        return this.find({ plan, state }, slot, routes);
      },
  );
}

type Attempt = Parameters<RouteCache['find']>[1];

/** Makes routing look up the queue of a different attempt. */
function routedAs(change: (attempt: Attempt) => Attempt): () => void {
  return patchMethod(
    RouteCache.prototype,
    'find',
    (find) =>
      function (this: RouteCache, step, attempt) {
        return find.call(this, step, change(attempt));
      },
  );
}
