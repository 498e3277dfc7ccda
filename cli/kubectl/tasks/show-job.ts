// Reads a job, the native canvas that a task id belongs to, and prints it as a tree for `tasks show`, `tree` and `get`.
import { jobGraphOf } from '#core/attempts/jobs/job-graph.ts';
import type { CeleryJob } from '#core/attempts/jobs/show-job.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import type { JobElement } from '#core/resources/queue-contents/celery-job.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { readObject } from '#io/kube/verbs.ts';
import { formatCommandError } from '../format-error.ts';
import type { Invocation } from '../invocation.ts';
import type { ObservedElement } from '../runs/element-states.ts';
import { dataResources } from '../runs/read-run.ts';
import { renderRunTree } from '../runs/run-tree.ts';

export type Job = CeleryJob & KubeObject;

/** `job` is absent if the id belongs to none. `unknown` is set if the data API could not tell, and says why. */
export async function findJob(
  { cluster: { client, namespace } }: Invocation,
  name: string,
): Promise<{ readonly job?: Job | undefined; readonly unknown?: string | undefined }> {
  try {
    return { job: await readObject<Job>(client, dataResources.celeryJobs, { namespace, name }) };
  } catch (error) {
    if (!isKubeError(error) || error.status === undefined) throw error;
    // A role may not include jobs, and the command works without them.
    return isKubeError(error, 'Forbidden') ? {} : { unknown: formatCommandError(error) };
  }
}

/** Prints the job of a task below the task's own details, if it belongs to one. */
export async function printJobOf(
  call: Invocation,
  { taskId, workflow }: { taskId: string; workflow?: string },
): Promise<void> {
  const { job } = workflow === undefined ? await findJob(call, taskId) : {};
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
