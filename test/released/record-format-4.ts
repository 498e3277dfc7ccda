/** Records what the programs of a release store for the features that 0.3.0 did not have. */
import type { ConnectionLab } from './connection-lab.ts';
import { shownPaths, smallLimits } from './format-4-lab.ts';
import * as stages from './format-4-stages.ts';
import { keyedConnections } from './keyed-calls.ts';
import { dueSoon, keyedMessages } from './keyed-stages.ts';
import { recordConnections } from './record-connections.ts';
import type { ReleasedParts } from './released-parts.ts';

export function recordFormat4(commit: string, checkout: string): Promise<void> {
  return recordConnections(
    { folder: `${commit}/format-4`, checkout, shownPaths, address: '127.7.3.5' },
    async (lab, parts) => {
      await reachStages(lab, parts, commit);
      return [];
    },
  );
}

async function reachStages(lab: ConnectionLab, parts: ReleasedParts, commit: string): Promise<void> {
  const operator = await parts.startTestOperator(lab.chart, { environment: smallLimits });
  await stages.queuesAndPools(lab);
  // It has no pod, so its attempts would name this machine.
  await lab.worker.stop('SIGTERM');
  await Promise.all([
    lab.serve('arpeggio', 'default', 'pod-of-default'),
    lab.serve('volume', 'volume', 'pod-of-volume'),
  ]);
  const [logging] = await Promise.all([stages.keptLogs(lab, parts), stages.longLists(lab), stages.cachedItems(lab)]);
  const holders = await Promise.all(keyedConnections.map((connection) => keyedMessages(lab, connection)));
  await stages.smallRuns(lab, commit);
  await Promise.all(keyedConnections.map((connection) => dueSoon(lab, connection)));
  await operator.stop();
  await stages.unreportedEnd(lab);
  await Promise.all([logging, ...holders].map((worker) => worker.stop('SIGKILL')));
}
