// Background job that samples the numbers in the status of each TaskQueue and WorkerPool, and stores one point per
// minute in Redis for the dashboard's charts.
import {
  poolMeasures,
  queueMeasures,
  samplePool,
  sampleQueue,
  aggregateSamples,
  type Measure,
  type Sample,
} from '#core/trends/measures.ts';
import { minuteMs } from '#core/trends/trend-codec.ts';
import { TrendStore } from '#io/trends/trend-store.ts';
import { servingGroup } from '../observed/object-groups.ts';
import type { Job, JobDeps, JobScope } from './job.ts';

/** The samples of one minute, by the UIDs of the objects. */
type MinuteSamples = Map<string, { readonly measures: readonly Measure[]; readonly samples: Sample[] }>;

/** Nothing is stored while a connection does not work, so its charts have a gap. */
export const recordTrends: Job = (deps) => ({
  onConnection: (scope) => {
    const trends = new TrendStore(scope.connection);
    let recording: { readonly minute: number; readonly gathered: MinuteSamples } | undefined;
    const store = (minute: number, gathered: MinuteSamples): Promise<void> => {
      const samples = new Map([...gathered].map(([uid, each]) => [uid, aggregateSamples(each.samples, each.measures)]));
      const message = "could not store one minute of data for the dashboard's charts";
      return scope.attempt({ message }, () => trends.add({ minute, samples }));
    };
    return {
      everyMs: 10_000,
      run: () => {
        const minute = Math.floor(deps.nowMs() / minuteMs);
        if (recording?.minute !== minute) {
          if (recording !== undefined) void store(recording.minute, recording.gathered);
          recording = { minute, gathered: new Map() };
        }
        gather(recording.gathered, scope, deps);
      },
    };
  },
});

function gather(gathered: MinuteSamples, scope: JobScope, { reflectors, nowMs }: JobDeps): void {
  const addSample = (uid: string, measures: readonly Measure[], sample: Sample): void => {
    const known = gathered.get(uid);
    if (known === undefined) gathered.set(uid, { measures, samples: [sample] });
    else known.samples.push(sample);
  };
  const queues = scope.queues();
  for (const queue of queues) addSample(queue.metadata.uid, queueMeasures, sampleQueue(queue, nowMs()));
  const pools = queues.flatMap(({ metadata }) =>
    reflectors.workerPools.group(servingGroup(metadata.namespace, metadata.name)),
  );
  for (const pool of new Set(pools)) addSample(pool.metadata.uid, poolMeasures, samplePool(pool));
}
