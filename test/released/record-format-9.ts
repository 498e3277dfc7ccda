/** Records what the programs of a release store for the features that 0.8.0 did not have. */
import * as stages from './format-9-stages.ts';
import { recordConnections } from './record-connections.ts';

export function recordFormat9(commit: string, checkout: string): Promise<void> {
  return recordConnections(
    { folder: `${commit}/format-9`, checkout, shownPaths: stages.shownPaths, address: '127.7.3.13' },
    async (lab, parts) => {
      const operator = await parts.startTestOperator(lab.chart);
      // It has no pod, so its attempts would name this machine.
      await lab.worker.stop('SIGTERM');
      await Promise.all([stages.gpuRuns(lab), stages.previews(lab), stages.followedWorkload(lab)]);
      await Promise.all([stages.reportedBindings(lab, parts), stages.unfinishedRuns(lab)]);
      await Promise.all([stages.failingRelease(lab, 'Failing'), stages.failingRelease(lab, 'Undone')]);
      await stages.awaitedRelease(lab);
      await operator.stop();
      return [];
    },
  );
}
