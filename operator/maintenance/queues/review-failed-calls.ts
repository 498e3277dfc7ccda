// Background job that passes the verdict on each pool's release to Redis. There it turns the calls that the release has
// failed into dead letters (`io/brokers/failing-releases/failed-calls.lua`).
import { limits } from '#core/base/limits.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { failureLimits } from '#core/resources/worker-pool/release-health.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { PoolReleaseRecord } from '#io/brokers/broker-records.ts';
import { keyOf } from '#io/kube/object.ts';
import { appliedReleaseOf } from '../../desired/keep-template.ts';
import type { Reflectors } from '../../observed/reflectors.ts';
import { releaseOfPod, releaseOfTemplate } from '../../observed/releases/release.ts';
import { wireNameOf } from '../../observed/task-queues.ts';
import { isLivePod } from '../../observed/workers/pod-facts.ts';
import type { Job } from '../job.ts';

/** An unchanged record is written again this often, because Redis may have lost it. */
const rewriteMs = 30_000;

export const reviewFailedCalls: Job = ({ reflectors, poolOutcomes, nowMs }) => ({
  onConnection: ({ connection: { ref, broker }, queues }) => {
    const review = broker.records.reviewFailedCalls;
    if (review === undefined) return undefined;
    // By pool, the records that need no review until they change, and until when.
    let settled = new Map<string, { readonly text: string; readonly untilMs: number }>();
    const run = async (): Promise<void> => {
      const before = settled;
      settled = new Map();
      for (const pool of reflectors.workerPools.group(ref.namespace)) {
        const record = releaseRecordOf(pool, queues, reflectors, poolOutcomes.workingTasksOf(keyOf(pool)));
        if (record === undefined) continue;
        const { name } = pool.metadata;
        const text = JSON.stringify(record);
        const known = before.get(name);
        if (known?.text === text && nowMs() < known.untilMs) settled.set(name, known);
        else {
          await review(`${ref.namespace}:${name}`, record);
          settled.set(name, { text, untilMs: nowMs() + rewriteMs });
        }
      }
    };
    const failure = { message: "could not pass the verdict on a pool's release to its workers; trying again" };
    return { run, everyMs: 1_000, failure };
  },
});

/** Undefined for a pool of another connection. */
function releaseRecordOf(
  pool: WorkerPool,
  queues: () => readonly TaskQueue[],
  reflectors: Reflectors,
  workingTasks: readonly string[],
): PoolReleaseRecord | undefined {
  const deployment = reflectors.deployments.get(keyOf(pool));
  // Status may be written only after the first pod of a release has started.
  const release = appliedReleaseOf(deployment);
  const health = pool.status?.releaseHealth;
  if (deployment === undefined || release === undefined || health === undefined) return undefined;
  const served = queues().filter(({ metadata }) => pool.spec.queues.includes(metadata.name));
  if (served.length === 0) return undefined;
  const pods = reflectors.pods.group(keyOf(pool));
  const others = pods.filter((pod) => releaseOfPod(pod, deployment) !== release);
  const running = pods.filter(isLivePod).map((pod) => releaseOfPod(pod, deployment));
  const { tasks = [] } = health.release === release ? health : {};
  return {
    release,
    isJudged: health.release !== release || health.previous !== undefined,
    otherPods: Object.fromEntries(others.map((pod) => [pod.metadata.uid ?? '', releaseOfPod(pod, deployment)])),
    running: [...new Set([releaseOfTemplate(deployment, deployment), ...running])],
    failingTasks: tasks.map(({ name }) => name),
    workingTasks,
    namesOnlySome: tasks.length >= failureLimits.tasks,
    maxKept: Object.fromEntries(
      served.map((queue) => [wireNameOf(queue), queue.spec.deadLetters?.maxKept ?? limits.deadLetters]),
    ),
  };
}
