// Adds to the ended tasks of a run when and in which pod they started, and how long they ran. A run's state stores only
// one time per task, so these come from the recorded attempts, as far back as those are retained. Also adds the
// images of their steps, which are stored with the run's cost.
import { hasFailedWithoutRunning } from '#core/tasks/attempts/show/show-attempt.ts';
import { defined } from '#core/base/defined.ts';
import type { WorkflowTask } from '#core/queues/contents/show-workflow-task.ts';
import { imagesOfStep } from '#core/pools/releases/run-images.ts';
import { latestAttempts } from '#io/attempts/find-attempts.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { readNamespaceUid } from '#operator/observed/namespace-uids.ts';
import type { OpenRun } from './run-gateway.ts';

/** The allowed clock skew. Attempts have the times of the workers' clocks, and a run has those of the operator's. */
const MAX_CLOCK_SKEW_MS = 60_000;

/** A task without a recorded attempt is returned unchanged. */
export async function withRecordedStarts(
  client: KubeClient,
  { run, location }: OpenRun,
  tasks: readonly WorkflowTask[],
): Promise<readonly WorkflowTask[]> {
  if (location === undefined || tasks.every(({ taskId }) => taskId === undefined)) return tasks;
  const namespaceUid = (await readNamespaceUid(client, run.namespace)) || run.namespace;
  const store = new AttemptStatsStore({ ...location, namespaceUid });
  const { run48 } = run.identity;
  const [costs, started] = await Promise.all([store.costs.runs([run48]), withStarts(store, tasks)]);
  return started.map((task) => {
    const images = task.taskId === undefined ? [] : imagesOfStep(costs.get(run48)?.images ?? [], task.step);
    return images.length === 0 ? task : { ...task, images };
  });
}

async function withStarts(store: AttemptStatsStore, tasks: readonly WorkflowTask[]): Promise<readonly WorkflowTask[]> {
  const ended = tasks.filter(({ taskId, finishedAt }) => taskId !== undefined && finishedAt !== undefined);
  if (ended.length === 0) return tasks;
  const times = ended.flatMap(({ finishedAt = '', dueAt = finishedAt }) => [Date.parse(dueAt), Date.parse(finishedAt)]);
  const attempts = await latestAttempts(
    store,
    ended.map(({ taskId = '' }) => taskId),
    { sinceMs: Math.min(...times) - MAX_CLOCK_SKEW_MS, untilMs: Math.max(...times) + MAX_CLOCK_SKEW_MS },
  );
  return tasks.map((task) => {
    const attempt = attempts.get(task.taskId ?? '');
    // A retried or requeued attempt was followed by another one, which is not recorded yet.
    if (attempt === undefined || attempt.state === 'Retried' || attempt.state === 'Requeued') return task;
    // The attempts that ran were lost with their workers.
    if (hasFailedWithoutRunning(attempt)) return task;
    const { beganAtMs, endedAtMs, at, state } = attempt;
    const runSeconds = state === 'Lost' || state === 'Unknown' ? undefined : (endedAtMs - beganAtMs) / 1_000;
    const where = defined({ worker: at.pod || undefined, pool: at.pool || undefined });
    return { ...task, ...where, startedAt: new Date(beganAtMs).toISOString(), ...defined({ runSeconds }) };
  });
}
