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
} from '#core/reports/trend-measures.ts';
import { minuteMs } from '#core/reports/trend-codec.ts';
import { keyOf } from '#io/kube/object.ts';
import { TrendStore } from '#io/trends/trend-store.ts';
import { servingGroup } from '../observed/object-groups.ts';
import type { ConnectionWork, Job, JobDeps, JobScope } from './job.ts';

/** The samples of one minute, by the UIDs of the objects. */
type MinuteSamples = Map<string, { readonly measures: readonly Measure[]; readonly samples: Sample[] }>;

/** The maxima of each pool since its last sample, by its key. A pod may come and go between two samples. */
type Peaks = Map<string, Sample>;

/** Nothing is stored while a connection does not work, so its charts have a gap. */
export const recordTrends: Job = (deps) => {
  const peaks: Peaks = new Map();
  const close = deps.reflectors.workerPools.subscribe(({ key, object }) => {
    if (object === undefined) peaks.delete(key);
    else peaks.set(key, peakOf(samplePool(object), peaks.get(key)));
  });
  return { close, onConnection: (scope) => recordOn(scope, peaks, deps) };
};

function peakOf(sample: Sample, known: Sample = []): Sample {
  const maximum = aggregateSamples([sample, known], poolMeasures);
  return poolMeasures.map(([, summary], index) => (summary === 'most' ? maximum[index] : undefined));
}

function recordOn(scope: JobScope, peaks: Peaks, deps: JobDeps): ConnectionWork {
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
      gather(recording.gathered, scope, peaks, deps);
    },
  };
}

function gather(gathered: MinuteSamples, scope: JobScope, peaks: Peaks, { reflectors, nowMs }: JobDeps): void {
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
  for (const pool of new Set(pools)) {
    for (const sample of [samplePool(pool), peaks.get(keyOf(pool)) ?? []])
      addSample(pool.metadata.uid, poolMeasures, sample);
    peaks.delete(keyOf(pool));
  }
}
