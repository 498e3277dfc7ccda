import type { RunInStatus } from '#operator/engine/recovery/recovery.ts';
import { LiveRun } from '#operator/engine/run/live-run.ts';
import { RunEngine } from '#operator/engine/run-engine.ts';
import type { Canvas, Task } from '../canvas/canvas.ts';
import { withoutCheckpoints } from '../world-config/without-checkpoints.ts';
import type { PlantedBug } from './planted-bug.ts';
import type { SwarmConfig } from '../world-config/swarm-config.ts';
import { patchMethod } from './patch-method.ts';

/** Planted bugs, which the simulation must detect, in the recovery of a run after Redis has lost its data. */
export const recoveryBugs: Readonly<Record<string, PlantedBug>> = {
  neverRecovers: {
    what: 'a run that lost data is given up as DataLost, whatever its status and the operator remember',
    within: 300,
    options: { kinds: ['OperatorCrash'], swarm: withRedisWipes, spoil: neverRecovers },
  },
  beginsAnew: {
    what: 'an operator that takes up a lost run begins it anew',
    within: 300,
    options: { kinds: ['OperatorCrash'], swarm: withRedisWipes, spoil: beginsAnew, canvases: [immutableChain(6)] },
  },
  dropsCheckpoint: {
    what: 'a checkpoint that fits is left out of the status',
    within: 300,
    options: { kinds: ['OperatorCrash'], swarm: withRedisWipes, kube: withoutCheckpoints },
  },
};

/** A chain in which no task needs the result of another, so a task that has ended never has to run again. */
export function immutableChain(length: number): Canvas {
  const none = { link: [], linkError: [] };
  const members = Array.from({ length }, (_, nth): Task => ({
    kind: 'task',
    task: `t${nth + 1}`,
    args: [],
    kwargs: '{}',
    immutable: true,
    outcomes: ['succeeds'],
    result: '1',
    ...none,
  }));
  return { root: { kind: 'chain', members, ...none }, finally: [] };
}

/** Redis loses everything and operators crash while runs are live. */
function withRedisWipes(drawn: SwarmConfig): SwarmConfig {
  drawn.strengths.set('RedisWiped', 4).set('OperatorCrash', 4);
  return { ...drawn, pool: undefined, taskMs: 1_500, faultsEndMs: 60_000, hasNoCheckpoints: false };
}

function neverRecovers(): () => void {
  const restoreEngine = resumingWith((shown) => shown && { ...shown, checkpoint: undefined });
  const restoreRun = patchMethod(
    LiveRun.prototype,
    'runPass',
    (original) =>
      async function (this: LiveRun, ...args) {
        const result = await original.apply(this, args);
        return result.did === 'Lost' ? { ...result, recovered: undefined } : result;
      },
  );
  return () => {
    restoreRun();
    restoreEngine();
  };
}

function beginsAnew(): () => void {
  return resumingWith(() => undefined);
}

/** Makes engines resume a run without anything that they remember of it, and from a modified status. */
function resumingWith(change: (shown: RunInStatus | undefined) => RunInStatus | undefined): () => void {
  return patchMethod(
    RunEngine.prototype,
    'begin',
    (begin) =>
      function (this: RunEngine, order) {
        return begin.call(this, { ...order, shown: change(order.shown), remembered: undefined });
      },
  );
}
