import { CanvasRunRegistry } from '#operator/canvas-runs/canvas-run-registry.ts';
import { RunningTimes } from '#operator/canvas-runs/promotion-policy.ts';
import { ClientIdResults } from '#operator/engine/client-ids/client-id-results.ts';
import type { PlantedBug } from '../bugs/planted-bug.ts';
import { patchMethod } from '../bugs/patch-method.ts';
import { drivenWorlds } from './targeted-faults.ts';

/**
 * Planted bugs, which the simulation must detect, in how the operator runs the canvases of Celery clients. These parts
 * have no port to wrap, so each bug patches their methods.
 */
export const canvasBugs: Readonly<Record<string, PlantedBug>> = {
  removedBeforeStored: {
    what: 'a canvas leaves its queue before Redis has confirmed its run',
    within: 100,
    options: { ...drivenWorlds(['RequestLost'], { direct: 0 }), spoil: removedBeforeStored },
  },
  everyRunIsSlow: {
    what: 'every run counts as slow, and gets its Workflow',
    within: 20,
    options: {
      canvasesSent: true,
      kinds: [],
      spoil: () => patchMethod(RunningTimes.prototype, 'sample', () => (runs) => [...runs]),
    },
  },
  givenIdsStayOpen: {
    what: 'only workers store an end under the ids that a client gave',
    within: 20,
    options: {
      ...drivenWorlds([], { clientIds: 1, cancels: 1 }),
      spoil: () => patchMethod(ClientIdResults.prototype, 'store', () => () => Promise.resolve(true)),
    },
  },
};

function removedBeforeStored(): () => void {
  return patchMethod(
    CanvasRunRegistry.prototype,
    'add',
    (add) =>
      function (this: CanvasRunRegistry, ...args: Parameters<typeof add>): ReturnType<typeof add> {
        add.apply(this, args).catch(() => undefined);
        return Promise.resolve('Added');
      },
  );
}
