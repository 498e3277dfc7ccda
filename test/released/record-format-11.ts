/** Records what the programs of a release store for the features that 0.10.0 did not have. */
import { callRedis } from '../support/redis/call.ts';
import { startFailingRelease } from './failing-release-stages.ts';
import * as stages from './format-11-stages.ts';
import { recordConnections } from './record-connections.ts';

export function recordFormat11(commit: string, checkout: string): Promise<void> {
  return recordConnections(
    { folder: `${commit}/format-11`, checkout, shownPaths: stages.shownPaths, address: '127.7.3.17' },
    async (lab, parts) => {
      const operator = await parts.startTestOperator(lab.chart);
      // It has no pod, so its attempts would name this machine.
      await lab.worker.stop('SIGTERM');
      const pod = await stages.queuesAndPools(lab);
      const options = await stages.celeryWorker(lab, commit, pod.env);
      const celery = await parts.startLaunched({ ...options, podUid: pod.uid, queues: [...stages.places, 'batched'] });
      const [configMap] = await Promise.all([
        stages.cachedWithConfigMap(lab),
        stages.arrays(lab),
        stages.cachedBatches(lab),
      ]);
      await stages.replacedProcess(lab);
      const { judged, pending } = stages.failingPools;
      const failing = await Promise.all([judged, pending].map((pool) => startFailingRelease(lab, pool)));
      await Promise.all([stages.failCalls(lab, judged), stages.runningBatch(lab)]);
      await operator.stop();
      await celery.stop(0);
      await callRedis(lab.connections.volume.results, 'DEL', 'closed', 'batches');
      // Without an operator no verdict comes.
      await stages.failCalls(lab, pending);
      await Promise.all(failing.map((worker) => worker.stop('SIGTERM')));
      return [configMap];
    },
  );
}
