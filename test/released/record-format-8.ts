/** Records what the programs of a release store for the features that 0.7.0 did not have. */
import * as stages from './format-8-stages.ts';
import { recordConnections } from './record-connections.ts';

export function recordFormat8(commit: string, checkout: string): Promise<void> {
  return recordConnections(
    { folder: `${commit}/format-8`, checkout, shownPaths: stages.shownPaths, address: '127.7.3.11' },
    async (lab, parts) => {
      const operator = await parts.startTestOperator(lab.chart);
      // It has no pod, so its attempts would name this machine.
      await lab.worker.stop('SIGTERM');
      await Promise.all([stages.poolCommand(lab), stages.pickledRevoke(lab), stages.nativeChain(lab, parts)]);
      await operator.stop();
      return [];
    },
  );
}
