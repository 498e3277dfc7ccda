// Looks up and lists Arpeggio's objects for the commands of `kubectl arpeggio`. A run may be a Workflow or a CanvasRun
// (a run without a Workflow object), and can be named by `@latest` or by its Celery task id.
import { nearestWord } from '#core/base/nearest-word.ts';
import { canvasRunListSelectors } from '#core/queues/contents/select-canvas-runs.ts';
import { canvasAnnotations } from '#core/resources/sent-canvases/canvas-annotations.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { stemOf } from '#core/resources/workflow/copy-of-run.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { withWorkload } from '#core/resources/worker-pool/workload-ref.ts';
import type { WhyContext } from '#core/reports/why/why.ts';
import { listObjects } from '#io/kube/list.ts';
import { keyOf, type KubeObject } from '#io/kube/object.ts';
import { resources, type Resource } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { runNumberIn } from '#io/worker-driven-runs/run-names.ts';
import { Unusable } from '../exit-code.ts';
import { isSet, type Invocation } from './invocation.ts';
import { readOperatorPresences, staleNamespacesOf } from './operator-presence.ts';
import {
  canvasRuns,
  listCanvasRuns,
  warnCanvasRunsUnavailable,
  type RunList,
  type Run,
  type RunQuery,
} from './runs/canvas-runs.ts';
import { findPastRun, OnlyPastRun } from './runs/find-past-run.ts';

/** The resources, by the short names that users type. */
export const kinds = {
  workflow: resources.workflows,
  queue: resources.taskQueues,
  pool: resources.workerPools,
  schedule: resources.cronWorkflows,
  template: resources.workflowTemplates,
} as const satisfies Record<string, Resource>;
export type Kind = keyof typeof kinds;

/** The name that refers to the newest run of the namespace. */
const latest = '@latest';

/** Lists all objects of a kind in the selected namespace, or in all namespaces with `-A`. */
export async function listAll<T extends KubeObject>(call: Invocation, resource: Resource): Promise<T[]> {
  const namespace = isSet(call, 'allNamespaces') ? {} : { namespace: call.cluster.namespace };
  const { objects } = await listObjects<T>(call.cluster.client, { resource, ...namespace }, call.signal);
  return objects;
}

/** Lists the Workflows and the newest CanvasRuns in the selected namespace, or in all with `-A`. */
export async function listRuns(call: Invocation, choice: Omit<RunQuery, 'namespace'>): Promise<RunList> {
  const namespace = isSet(call, 'allNamespaces') ? undefined : call.cluster.namespace;
  // CanvasRuns are listed first, so that a run that is promoted in between is seen twice rather than missed.
  const { runs, hasMore } = await listCanvasRuns(call, { ...choice, namespace });
  const workflows = await listAll<Run>(call, resources.workflows);
  const keys = new Set(workflows.map(keyOf));
  return { runs: sortOldestFirst([...workflows, ...runs.filter((run) => !keys.has(keyOf(run)))]), hasMore };
}

/** Throws `Unusable`, suggesting the nearest name, if there is no such object, or `OnlyPastRun`. */
export async function findObject<T extends KubeObject>(call: Invocation, kind: Kind, name: string): Promise<T> {
  const { client, namespace } = call.cluster;
  const resource = kinds[kind];
  // The API server would answer with the list.
  if (name === '') throw new Unusable(`the name of the ${resource.kind} is missing`);
  if (name !== latest) {
    const found =
      (await readObject<T>(client, resource, { namespace, name })) ?? (await findCanvas<T>(call, kind, name));
    if (found !== undefined) return found;
  }
  const { objects } = await listObjects<T>(client, { resource, namespace }, call.signal);
  const newest = sortOldestFirst(objects).at(-1);
  const found =
    name === latest ? ((await findNewerCanvasRun<T>(call, kind, newest)) ?? newest) : newestWithTaskId(objects, name);
  if (found !== undefined) return found;
  if (kind === 'workflow') throw await missingRunError(call, name, objects);
  throw new Unusable(notFoundMessage({ kind: resource.kind, name, namespace }, objects));
}

/** A name that differs only in its numbers or its random suffix is no typo, but that of another run. */
async function missingRunError(call: Invocation, name: string, workflows: readonly KubeObject[]): Promise<Unusable> {
  const { namespace } = call.cluster;
  const { run, unknown } = await findPastRun(call, name);
  if (run !== undefined) return new OnlyPastRun(run);
  const seriesOf = (text: string): string => stemOf(text).replaceAll(/[-\d]/g, '');
  const isOtherRun = (near: string): boolean => seriesOf(near) === seriesOf(name);
  const message = notFoundMessage({ kind: 'Workflow', name, namespace }, workflows, isOtherRun);
  return new Unusable(unknown === undefined ? message : `${message}; past runs were not searched: ${unknown}`);
}

/** Finds a Workflow or a CanvasRun. The task id under which a Celery client sent a canvas also works as its name. */
export async function findWorkflow(call: Invocation, name: string): Promise<Run> {
  return findObject<Run>(call, 'workflow', name);
}

/**
 * Compares the annotation, because the name of a Workflow contains the task id of its canvas only if that is a UUID.
 */
function newestWithTaskId<T extends KubeObject>(objects: readonly T[], taskId: string): T | undefined {
  const numberOf = ({ metadata }: T): number => runNumberIn(metadata.name, taskId) ?? 0;
  const runs = objects.filter(({ metadata }) => metadata.annotations?.[canvasAnnotations.taskId] === taskId);
  return runs.toSorted((a, b) => numberOf(a) - numberOf(b)).at(-1);
}

async function findCanvas<T extends KubeObject>(call: Invocation, kind: Kind, word: string): Promise<T | undefined> {
  if (kind !== 'workflow') return undefined;
  const { client, namespace } = call.cluster;
  const canvasRun = await readObject<T>(client, canvasRuns, { namespace, name: word }).catch(async (error: unknown) => {
    await warnCanvasRunsUnavailable(call, error, namespace);
    return undefined;
  });
  // A CanvasRun disappears from the data API only after its Workflow exists.
  const name = word.startsWith('canvas-') ? word : `canvas-${word}`;
  if (canvasRun !== undefined) return canvasRun;
  const workflow = await readObject<T>(client, resources.workflows, { namespace, name });
  // If the app may have used the id again, only a list shows the newest run.
  return name !== word && workflow?.metadata.annotations?.[canvasAnnotations.sendId] !== undefined
    ? undefined
    : workflow;
}

/** Returns the newest CanvasRun, if it is newer than the given Workflow. */
async function findNewerCanvasRun<T extends KubeObject>(
  call: Invocation,
  kind: Kind,
  than: T | undefined,
): Promise<T | undefined> {
  if (kind !== 'workflow') return undefined;
  const { namespace } = call.cluster;
  const firsts: KubeObject[] = than === undefined ? [] : [than];
  for (const fieldSelector of canvasRunListSelectors)
    firsts.push(...(await listCanvasRuns(call, { namespace, maxRuns: 1, fieldSelector })).runs);
  const newest = sortOldestFirst(firsts).at(-1);
  // Reads the run again, because list responses omit the canvas.
  return newest === undefined || newest === than ? undefined : findCanvas<T>(call, kind, newest.metadata.name);
}

/** Returns the only positional argument. Throws `Unusable` unless there is exactly one. */
export function singleArgument({ words }: Invocation, what: string): string {
  const [word, ...others] = words;
  if (word === undefined) throw new Unusable(`specify ${what}, or ${latest} for the newest`);
  if (others.length > 0)
    throw new Unusable(`expected one argument (${what}), but got ${words.length}: ${words.join(', ')}`);
  return word;
}

/**
 * Lists the TaskQueues and WorkerPools that are needed to explain why something waits. A list that cannot be read is
 * undefined.
 */
export async function readWhyContext(call: Invocation, namespace?: string): Promise<WhyContext> {
  const { cluster, signal } = call;
  const scope = namespace === undefined ? {} : { namespace };
  const list = async <T extends KubeObject>(resource: Resource): Promise<readonly T[] | undefined> => {
    const listed = listObjects<T>(cluster.client, { resource, ...scope }, signal);
    return listed.then(
      ({ objects }) => objects,
      () => undefined,
    );
  };
  const [queues, pools, presences] = await Promise.all([
    list<TaskQueue & KubeObject>(resources.taskQueues),
    list<WorkerPool & KubeObject>(resources.workerPools),
    readOperatorPresences(call),
  ]);
  return { queues, pools: pools?.map(withWorkload), nowMs: Date.now(), staleNamespaces: staleNamespacesOf(presences) };
}

/** Splits a cluster-wide context into one for each namespace. */
export function contextByNamespace({ queues, pools, ...shared }: WhyContext): (namespace: string) => WhyContext {
  const queuesIn = Map.groupBy(queues ?? [], ({ metadata }) => metadata.namespace);
  const poolsIn = Map.groupBy(pools ?? [], ({ metadata }) => metadata.namespace);
  return (namespace) => ({
    queues: queues && (queuesIn.get(namespace) ?? []),
    pools: pools && (poolsIn.get(namespace) ?? []),
    ...shared,
  });
}

export function sortOldestFirst<T extends KubeObject>(objects: readonly T[]): T[] {
  const createdAt = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? '';
  return objects.toSorted(
    (a, b) => createdAt(a).localeCompare(createdAt(b)) || a.metadata.name.localeCompare(b.metadata.name),
  );
}

/** The task ids that Celery generates are UUIDs. */
export function isUuid(name: string): boolean {
  return /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(name);
}

function notFoundMessage(
  { kind, name, namespace }: { readonly kind: string; readonly name: string; readonly namespace: string },
  objects: readonly KubeObject[],
  isMisleading: (near: string) => boolean = () => false,
): string {
  const names = objects.map(({ metadata }) => metadata.name);
  if (kind === 'Workflow' && isUuid(name))
    return `${name} is not the id of a run in namespace ${namespace}; kubectl arpeggio why also looks for a task with this id`;
  if (names.length === 0) return `there is no ${kind} in namespace ${namespace}; use -n to select another namespace`;
  const near = nearestWord(name, names);
  const listing = kind === 'Workflow' ? 'arpeggio get' : `get ${kind.toLowerCase()}s.arpeggio.dev`;
  const hint =
    near === undefined || isMisleading(near)
      ? `kubectl ${listing} -n ${namespace} lists them`
      : `did you mean ${near}?`;
  return `there is no ${kind} ${name} in namespace ${namespace}; ${hint}`;
}
