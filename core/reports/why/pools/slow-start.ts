// Part of `kubectl arpeggio why`: names the phase in which a pod of a WorkerPool starts, and says how to shorten the
// longest phase of the last start.
import { parseDurationMs } from '#core/base/duration.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import type { StartPhase } from '#core/resources/worker-pool/start-phases.ts';
import type { Cause, ObservedPool, Why, WhyContext } from '../why.ts';
import { startingPodCause } from './pool-startup.ts';

/** A shorter phase is not worth a remedy. */
const longPhaseMs = 10_000;

function activityOf({ phase, container = 'worker' }: StartPhase): string {
  return {
    Node: 'waiting for a node',
    Image: `pulling the image of container ${container} or mounting volumes`,
    InitContainer: `running init container ${container}`,
    Sidecar: `waiting for sidecar ${container} to start`,
    Server: `waiting for server ${container} to become ready`,
    Loading: 'loading its code and model',
  }[phase];
}

const remedies: Readonly<Record<StartPhase['phase'], string>> = {
  Node: 'keep a spare node that fits the pod, or let the node autoscaler keep empty nodes longer',
  Image: 'move model weights out of the image, or pull it onto the nodes in advance',
  InitContainer: 'if it downloads files, keep them on a persistent volume, and skip those that are there',
  Sidecar: "shorten the period and the initial delay of that sidecar's startupProbe",
  Server: "keep the server's weights and compile cache on a persistent volume",
  Loading: 'import less at the start, and load the model from a volume instead of downloading it',
};

/** The phase of the pool's oldest starting pod. `loadingCause` has the last phase. */
export function waitingPodCause(pool: ObservedPool, context: WhyContext): Cause | undefined {
  const waiting = pool.status?.startup?.waiting;
  if (waiting === undefined) return undefined;
  const { pod, phase, container } = waiting;
  const where = `-n ${pool.metadata.namespace} ${pod}`;
  const hasLog = phase !== 'Node' && phase !== 'Image';
  const command = hasLog ? `kubectl logs ${where} -c ${container}` : `kubectl describe pod ${where}`;
  return startingPodCause(pool, { ...waiting, activity: activityOf(waiting), command }, context);
}

/** This is no finding of `doctor`, because a pool that keeps its pods may start as slowly as it likes. */
export function slowStartHint({ metadata, spec, status }: ObservedPool): Why | undefined {
  const { phases = [], latest: [total = ''] = [] } = { ...status?.podStart };
  const msIn = (time: string): number => parseDurationMs(time) ?? 0;
  const [longest] = phases.toSorted((one, other) => msIn(other.took) - msIn(one.took));
  if (longest === undefined || msIn(longest.took) < longPhaseMs) return undefined;
  const mayStartAhead = spec.autoscaling !== undefined && spec.autoscaling.startAhead === undefined;
  return {
    sentence:
      `the last pod of WorkerPool ${metadata.name} took ${formatDuration(msIn(total))} to start, of which it spent ` +
      `${formatDuration(msIn(longest.took))} ${activityOf(longest)}; ${remedies[longest.phase]}` +
      (mayStartAhead ? '. With autoscaling.startAhead, pods start before work that can be predicted' : ''),
  };
}
