/** Records what the programs of a release store for the features that 0.9.0 did not have. */
import { heldPools, holdCalls, startFailingRelease } from './failing-release-stages.ts';
import { awaitedRelease } from './format-9-stages.ts';
import * as stages from './format-10-stages.ts';
import { recordConnections } from './record-connections.ts';

export function recordFormat10(commit: string, checkout: string): Promise<void> {
  return recordConnections(
    { folder: `${commit}/format-10`, checkout, shownPaths: stages.shownPaths, address: '127.7.3.15' },
    async (lab, parts) => {
      const operator = await parts.startTestOperator(lab.chart);
      // It has no pod, so its attempts would name this machine.
      await lab.worker.stop('SIGTERM');
      await stages.queuesAndPools(lab);
      const worker = await lab.serve('arpeggio', 'default', 'pod-of-default');
      await Promise.all([stages.sealedRuns(lab), stages.results(lab), stages.cacheEntries(lab), stages.schedule(lab)]);
      await Promise.all([stages.attachedPool(lab, parts), stages.droppedStep(lab), awaitedRelease(lab, 'OrFail')]);
      await stages.expiredMembers(lab);
      const failing = await Promise.all(heldPools.map((pool) => startFailingRelease(lab, pool)));
      await Promise.all(heldPools.filter(({ hasVerdict }) => hasVerdict).map((pool) => holdCalls(lab, pool)));
      await stages.waitingOnRabbit(lab);
      await operator.stop();
      // Without an operator no verdict comes.
      await Promise.all(heldPools.filter(({ hasVerdict }) => !hasVerdict).map((pool) => holdCalls(lab, pool)));
      await Promise.all([worker, ...failing].map((each) => each.stop('SIGTERM')));
      return [];
    },
  );
}
