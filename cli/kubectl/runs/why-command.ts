// The `kubectl arpeggio why` subcommand: explains what blocks a run, task, queue, pool, schedule or template.
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import type { WorkflowTemplate } from '#core/resources/templates/workflow-template.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { withWorkload } from '#core/resources/worker-pool/workload-ref.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { canvasLimitCause } from '#core/reports/why/queues/canvas-limit.ts';
import { observedRunOf } from '#core/reports/why/doctor/run-troubles.ts';
import { flattenWhy, combineWhys } from '#core/reports/why/combine-explanations.ts';
import { queuesByName } from '#core/reports/why/object-indexes.ts';
import { whySchedule } from '#core/reports/why/why-schedule.ts';
import { whyTemplate } from '#core/reports/why/why-template.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyLimited } from '#core/reports/why/runs/why-limit.ts';
import { contenderOf } from '#core/runs/workflow/admission/limit-queue.ts';
import type { WhyContext, Why } from '#core/reports/why/why.ts';
import type { KubeObject, ObjectName } from '#io/kube/object.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { readObject } from '#io/kube/verbs.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { decodeTaskId, run48Of } from '#core/base/task-id.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { TaskAttemptFields } from '#core/resources/queue-contents/task-attempt.ts';
import type { TaskResultFields } from '#core/resources/queue-contents/task-result.ts';
import { describeRun, headingOf } from '#core/resources/workflow/run-title.ts';
import { collectionPath } from '#io/kube/resource.ts';
import type { Invocation } from '../invocation.ts';
import { findObject, kinds, listAll, readWhyContext, type Kind } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { printValue } from '../print-objects.ts';
import { withErrorTexts } from '../tasks/diagnosis-errors.ts';
import {
  whyIfTask,
  whyStrayQueue,
  whyTask,
  withKeyDetails,
  withWaitingNames,
  whyWithStep,
} from '../tasks/why-waiting.ts';
import { withClusterFlags } from '../suggested-commands.ts';
import { Unusable } from '../../exit-code.ts';
import { taskViews } from '../tasks/task-views.ts';
import { parseObjectReference } from './control-commands.ts';
import { OnlyPastRun } from './find-past-run.ts';
import { whyPastRun } from './past-run.ts';
import { dataResources, withLiveStages } from './read-run.ts';
import { stoppingPodsOf } from './stopping-pods.ts';
import { withFailedCalls } from './why-failed-calls.ts';

const maxResultCharacters = 200;
const maxAttemptsRead = 500;

/** Runs `why`: prints every cause, each with a suggested command. */
export async function showWhy(call: Invocation): Promise<number> {
  const words = call.words.length === 0 ? ['@latest'] : call.words;
  const listed = await readWhyContext(call, call.cluster.namespace);
  const context = { ...listed, queues: listed.queues && (await withErrorTexts(call, listed.queues)) };
  for (const word of words) {
    const why = withClusterFlags(call, await whyOf(call, word, context));
    if (printValue(call, why)) continue;
    const lead = words.length === 1 ? '' : `${word}: `;
    for (const [at, { sentence, command }] of flattenWhy(why).entries()) {
      call.terminal.out(`${at === 0 ? lead : 'Also: '}${plainLine(sentence)}\n`);
      if (command !== undefined) call.terminal.out(`Try: ${plainLine(command)}\n`);
    }
  }
  return pluginExitCodes.Succeeded;
}

type Explainer = (object: KubeObject, context: WhyContext, call: Invocation) => Why | Promise<Why>;

const explainers: Readonly<Record<Kind, Explainer>> = {
  workflow: async (object, context, call) => {
    const workflow = object as Workflow & KubeObject;
    const mayWait = contenderOf(workflow)?.isHolder === false;
    const limited = mayWait ? whyLimited(workflow, await listIfAllowed(call)) : undefined;
    const why = limited ?? (await whyRun(call, workflow, context));
    const heading = headingOf(workflow.metadata.name, describeRun(workflow));
    return heading === undefined ? why : { ...why, sentence: `${heading}: ${why.sentence}` };
  },
  schedule: async (object, context, call) => {
    const schedule = object as CronWorkflow & KubeObject;
    const { behind, failing, active } = schedule.status ?? {};
    const names = [behind, failing, active?.[0]].flatMap((run) => run?.workflow ?? []);
    const found = await Promise.all(names.map((name) => readIfAllowed<Workflow & KubeObject>(call, 'workflow', name)));
    return whySchedule(schedule, {
      ...context,
      runs: found.flatMap((run) => (run ? [observedRunOf(run, context)] : [])),
    });
  },
  template: (object) => whyTemplate(object as WorkflowTemplate & KubeObject),
  queue: async (object, context, call) => {
    const [queue = object as TaskQueue & KubeObject] = await withErrorTexts(call, [object as TaskQueue & KubeObject]);
    const why = await withWaitingNames(call, queue.metadata.name, whyQueue(queue, context));
    return withFailedCalls(call, [queue], await withKeyDetails(call, queue, why));
  },
  pool: (object, context, call) => {
    const pool = withWorkload(object as WorkerPool & KubeObject);
    return withFailedCalls(call, queuesByName(context.queues ?? [], pool.spec.queues), whyPool(pool, context));
  },
};

async function whyOf(call: Invocation, word: string, context: WhyContext): Promise<Why> {
  if (word.startsWith('task/')) return whyTask(call, word.slice('task/'.length), context);
  const { kind, name } = parseObjectReference(word);
  try {
    return await explainers[kind](await findObject<KubeObject>(call, kind, name), context, call);
  } catch (error) {
    const stray = kind === 'queue' && error instanceof Unusable ? await whyStrayQueue(call, name) : undefined;
    if (stray !== undefined) return stray;
    if (kind !== 'workflow') throw error;
    return whyOfMissingRun(call, { error, name, isBare: word === name && name !== '@latest' }, context);
  }
}

/** Rethrows the error of the lookup unless a past run, or for a name without a kind something else, has the name. */
async function whyOfMissingRun(
  call: Invocation,
  { error, name, isBare }: { readonly error: unknown; readonly name: string; readonly isBare: boolean },
  context: WhyContext,
): Promise<Why> {
  if (error instanceof OnlyPastRun && !isBare) return whyPastRun(error.run);
  if (!(error instanceof Unusable) || !isBare) throw withCanvasLimitHint(error, context);
  return whyOfOtherKinds(call, name, context, error).catch((reason: unknown) => {
    throw withCanvasLimitHint(reason, context);
  });
}

/**
 * Explains a name without a kind that matches no run, by trying the other kinds and then task ids. If several objects
 * have the name, all are explained.
 */
async function whyOfOtherKinds(call: Invocation, name: string, context: WhyContext, notFound: Unusable): Promise<Why> {
  const whys: Why[] = [];
  for (const kind of ['schedule', 'template', 'queue', 'pool'] as const) {
    const object = await readIfAllowed(call, kind, name);
    if (object !== undefined) whys.push(await explainers[kind](object, context, call));
  }
  if (notFound instanceof OnlyPastRun) whys.push(whyPastRun(notFound.run));
  return combineWhys(whys) ?? whyIfTask(call, name, context, notFound);
}

async function listIfAllowed(call: Invocation): Promise<readonly Workflow[]> {
  return listAll<Workflow>(call, kinds.workflow).catch((error: unknown) => {
    if (!isKubeError(error, 'Forbidden')) throw error;
    return [];
  });
}

async function readIfAllowed<T extends KubeObject>(
  { cluster }: Invocation,
  kind: Kind,
  name: string,
): Promise<T | undefined> {
  return readObject<T>(cluster.client, kinds[kind], { namespace: cluster.namespace, name }).catch((error: unknown) => {
    if (!isKubeError(error, 'Forbidden')) throw error;
    return undefined;
  });
}

/**
 * Adds the canvas limits that queues have reached to a "not found" error, because a canvas that a limit holds in its
 * queue has no run yet.
 */
function withCanvasLimitHint(error: unknown, { queues = [] }: WhyContext): unknown {
  const limitMessages = queues.flatMap((queue) => canvasLimitCause(queue)?.sentence ?? []);
  if (!(error instanceof Unusable) || limitMessages.length === 0) return error;
  return new Unusable(
    `${error.message}; the canvas may still be waiting in its queue: ${plainLine(limitMessages.join('; '))}`,
  );
}

/**
 * Explains a run for `kubectl arpeggio why`, with what its status leaves out: the pods of a map's members, and results.
 */
async function whyRun(call: Invocation, workflow: Workflow, context: WhyContext): Promise<Why> {
  const memberPods = await readMemberPods(call, workflow);
  const stoppingPods = await stoppingPodsOf(call, workflow, memberPods);
  const why = await whyWithStep(call, await withLiveStages(call, workflow), { ...context, stoppingPods, memberPods });
  return { ...why, sentence: why.sentence + (await describeLastPass(call, workflow)) };
}

/** Empty if the user may not list attempts, or the data API does not respond. */
async function readMemberPods(
  { cluster, signal }: Invocation,
  { metadata, status = {} }: Workflow,
): Promise<readonly string[]> {
  const { steps = [] } = status;
  if (!steps.some(({ state, worker }) => state === 'Running' && worker === undefined)) return [];
  const run = status.run ?? run48Of(metadata.uid);
  const path = collectionPath(taskViews.list.resource, metadata.namespace);
  const query = { fieldSelector: 'state=Running', limit: maxAttemptsRead };
  const text = await cluster.client.call({ method: 'GET', path, query, signal }).catch(() => '{}');
  const { items = [] } = JSON.parse(text) as { readonly items?: readonly TaskAttemptFields[] };
  return [...new Set(items.flatMap(({ taskId, pod }) => (decodeTaskId(taskId)?.run48 === run ? (pod ?? []) : [])))];
}

/** Empty unless a `repeat` has run out of passes, and the user may read the result of its last task. */
async function describeLastPass({ cluster }: Invocation, { metadata, status = {} }: Workflow): Promise<string> {
  const { failures: [failure] = [], steps = [] } = status;
  if (failure?.type !== 'TooManyRepeats') return '';
  const last = steps.findLast(
    ({ path, state }) => path.startsWith(`${failure.path}.repeat.body`) && state === 'Succeeded',
  );
  if (last?.taskId === undefined) return '';
  const result = await readResultText(cluster, { namespace: metadata.namespace, name: last.taskId });
  return result === undefined ? '' : `; in the last pass, ${last.name ?? last.task} returned ${result}`;
}

/** The text is not parsed, because it may be truncated or contain Python's NaN. */
async function readResultText({ client }: Invocation['cluster'], ref: ObjectName): Promise<string | undefined> {
  const found = await readObject<TaskResultFields & KubeObject>(client, dataResources.taskResults, ref).catch(
    () => undefined,
  );
  return found?.result === undefined ? undefined : truncateText(found.result, maxResultCharacters);
}
