// Reads a job, the native canvas that a task id belongs to, and prints it as a tree for `tasks show`, `tree` and `get`.
import { jobGraphOf } from '#core/tasks/attempts/jobs/job-graph.ts';
import type { CeleryJob } from '#core/tasks/attempts/jobs/show-job.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { JobElement } from '#core/resources/queue-contents/celery-job.ts';
import type { RunLookupFields } from '#core/resources/queue-contents/run-lookup.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { formatCommandError } from '../format-error.ts';
import type { Invocation } from '../invocation.ts';
import type { ObservedElement } from '../runs/element-states.ts';
import { dataResources } from '../runs/read-run.ts';
import { renderRunTree } from '../runs/run-tree.ts';

export type Job = CeleryJob & KubeObject;

/**
 * Finds the job that an id belongs to, or else the name of its run. `unknown` is set if the data API could not tell, and
 * says why.
 */
export async function findJobOrRun(
  call: Invocation,
  id: string,
): Promise<{
  readonly job?: Job | undefined;
  readonly run?: string | undefined;
  readonly unknown?: string | undefined;
}> {
  const { object: job, unknown } = await lookUp(call, dataResources.celeryJobs, id);
  if (job !== undefined) return { job: job as Job };
  const ofRun = await lookUp(call, dataResources.runLookups, id);
  const { run } = (ofRun.object ?? {}) as Partial<RunLookupFields>;
  return run === undefined ? { unknown: unknown ?? ofRun.unknown } : { run };
}

async function lookUp(
  { cluster: { client, namespace } }: Invocation,
  resource: Resource,
  name: string,
): Promise<{ readonly object?: KubeObject | undefined; readonly unknown?: string | undefined }> {
  try {
    return { object: await readObject<KubeObject>(client, resource, { namespace, name }) };
  } catch (error) {
    if (!isKubeError(error) || error.status === undefined) throw error;
    // A role may not include the resource, and the command works without it.
    return isKubeError(error, 'Forbidden') ? {} : { unknown: formatCommandError(error) };
  }
}

/** Prints the job or the run of a task below the task's own details, if it belongs to one. */
export async function printJobOf(
  call: Invocation,
  { taskId, workflow }: { taskId: string; workflow?: string },
): Promise<void> {
  const { job, run } = workflow === undefined ? await findJobOrRun(call, taskId) : {};
  if (run !== undefined) call.terminal.out(`Workflow: ${plainLine(run)}\n`);
  if (job === undefined) return;
  call.terminal.out('\n');
  printJob(call, job);
}

/** Prints the state of a job, its tree and what is not known. Wide groups are collapsed to fit `maxLines`. */
export function printJob({ terminal }: Invocation, job: Job, maxLines = 30): void {
  const { state, message, counts, gaps } = job;
  const { root, elements } = jobGraphOf(job);
  const seen = new Map([...elements].map(([path, element]) => [path, observedElementOf(element)]));
  const lines = [
    `Job:      ${state}, ${counts.done}/${counts.total} tasks done`,
    `Why:      ${plainLine(message)}`,
    ...renderRunTree(root, seen, { style: terminal.style, maxLines }),
    ...gaps.map((gap) => `Unknown:  ${plainLine(gap)}`),
  ];
  terminal.out(`${lines.join('\n')}\n`);
}

function observedElementOf(element: JobElement): ObservedElement {
  const { state, counts, taskId, queue, retries: attempt, pod: worker, runSeconds, error } = element;
  if (counts !== undefined)
    return {
      state,
      note: '',
      progress: `${counts.done}/${counts.total}`,
      ...defined({ failed: counts.failed || undefined }),
    };
  const place = state === 'Queued' || state === 'Scheduled' ? `in queue ${queue ?? ''}` : worker && `in pod ${worker}`;
  const spentMs = runSeconds === undefined ? undefined : runSeconds * 1_000;
  const note = [place, taskId].filter(Boolean).join('  ');
  return { state, note, ...defined({ attempt, spentMs, error }) };
}
