// Delivers a signal to the run of a Workflow, in the Redis that is its home. The data API calls it for Kubernetes users,
// and the operator for messages from the broker. It needs no leading operator: the engine finds the signal later.
import { defined } from '#core/base/defined.ts';
import type { Result } from '#core/base/result.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { ParsedSignal } from '#core/resources/queue-contents/signal.ts';
import { objectName } from '#core/resources/scalar-schemas.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { defaultConnectionName, type TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { awaitsTemplates, templateNamesIn } from '#core/resources/templates/template-steps.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { SignalReply } from '#core/runs/workflow/signals/accept-signal.ts';
import { signalRequestOf, type SignalSender } from '#core/runs/workflow/signals/signal-request.ts';
import { isRedisFull } from '#io/redis/full-redis.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import type { SealKeys } from '#io/sealing/seal-keys.ts';
import { openWorkflow } from '#io/sealing/sealed-workflow.ts';
import type { ConnectionRef, OpenConnection } from '../../connections/connection-state.ts';
import { runOwnerOf } from '../../engine/registry/retention-on-redis.ts';
import { planWorkflow, withOutlinedSpec, type PlannedWorkflow } from './workflow-plan.ts';
import { NamespaceRoutes } from './workflow-router.ts';

export interface SignalDelivery {
  readonly signal: ParsedSignal;
  readonly sender: SignalSender;
  readonly sealKeys: SealKeys;
  readonly connect: (ref: ConnectionRef) => Promise<Result<OpenConnection, string>>;
  /** Lists the TaskQueues of the run's namespace, which determine the home of a run that has not started. */
  readonly taskQueues: () => Promise<readonly TaskQueue[]>;
  /** For a signal that may be redelivered: see `SignalRequest.target` and `deliverSignal`. */
  readonly target?: string | undefined;
  readonly saveTarget?: (target: string) => Promise<void>;
}

/** The names that a run may have, if a sender gave either its name or the task id under which it was started. */
export function runNamesOf({ workflow }: ParsedSignal): readonly string[] {
  return [...(objectName().safeParse(workflow).success ? [workflow] : []), workflowNameOf(workflow)];
}

/** Whether the operator has yet to begin the run or say why it cannot. A signal waits briefly for that. */
export function isAboutToStart({ status }: Workflow): boolean {
  return status?.run === undefined && (status?.state ?? 'Pending') === 'Pending';
}

/** Throws `RunStoreUnavailable`, after which it is unknown whether the signal counted. */
export async function signalWorkflow(workflow: Workflow, delivery: SignalDelivery): Promise<SignalReply> {
  const { name, namespace, uid } = workflow.metadata;
  if (![undefined, runUidOf(workflow), uid].includes(delivery.signal.uid))
    return { ok: false, refusal: 'Conflict', message: `${name} was deleted and created again; check the new run` };
  if (awaitsTemplates(workflow.spec)) return withoutState(workflow, missingTemplates(workflow));
  const opened = await openWorkflow(workflow, delivery.sealKeys);
  if (!opened.ok) return { ok: false, refusal: 'Conflict', message: `${name}: ${opened.error.message}` };
  const planned = planWorkflow(withOutlinedSpec(opened.value));
  if (!planned.ok) return withoutState(workflow);
  const home = await homeOf(workflow, planned.value, delivery);
  if (home.connection === undefined) return withoutState(workflow, home.missingQueue);
  const connected = await delivery.connect({ namespace, name: home.connection });
  if (connected.ok) return deliverAt(connected.value, workflow, planned.value, delivery);
  if (home.missingQueue !== undefined) return withoutState(workflow, home.missingQueue);
  throw new RunStoreUnavailable(connected.error);
}

async function deliverAt(
  connection: OpenConnection,
  workflow: Workflow,
  { plan, digest }: PlannedWorkflow,
  { signal, sender, target, saveTarget }: SignalDelivery,
): Promise<SignalReply> {
  const uid = runUidOf(workflow);
  const { run: run48 = run48Of(uid), home } = workflow.status ?? {};
  const { results: client, settings } = connection;
  const runs = new RedisRunStore({ client, prefix: settings.resultKeyPrefix, owner: runOwnerOf(connection) });
  const store = home === undefined ? runs.beforeStart(digest) : runs;
  const request = { ...signalRequestOf(plan, signal, sender), ...defined({ target }) };
  const reply = await deliverSignal(store, { key: { uid, run48 }, plan, digest }, request, saveTarget);
  return !reply.ok && reply.refusal === 'NotStarted' && hasFinished(workflow) ? withoutState(workflow) : reply;
}

interface SignalHome {
  /** Undefined if the run will not start, or it is unknown where. */
  readonly connection: string | undefined;
  /** Why the run's first task has no TaskQueue, and what to do. */
  readonly missingQueue?: string;
}

/**
 * The connection on which the run has started, or is going to. While its first task has no TaskQueue, that is the one
 * which all TaskQueues of the namespace use, or the default one if there are none.
 */
async function homeOf(
  workflow: Workflow,
  { outline, spec }: PlannedWorkflow,
  { taskQueues }: SignalDelivery,
): Promise<SignalHome> {
  const { connection } = workflow.status?.home ?? {};
  if (connection !== undefined || outline === undefined || hasFinished(workflow) || spec.cancel === true)
    return { connection };
  const queues = await taskQueues();
  const found = new NamespaceRoutes(queues, []).find({ ...outline.firstTask, defaultQueue: outline.defaultQueue });
  if ('queue' in found) return { connection: found.queue.connection };
  const [only = defaultConnectionName, another] = new Set(queues.map((queue) => queue.spec.connection));
  return {
    connection: another === undefined ? only : undefined,
    missingQueue: `it is not known yet which Redis will store it, because ${found.message}`,
  };
}

/** Without its steps, the name, the value and the sender of a signal cannot be checked. */
function missingTemplates({ spec, status }: Workflow): string {
  const shown = status?.conditions?.find(({ reason }) => reason === 'TemplateNotFound')?.message;
  const why = shown ?? `the operator has not copied WorkflowTemplate ${templateNamesIn(spec).join(', ')} into it`;
  return `its steps are not known yet, because ${why}`;
}

function hasFinished({ status }: Workflow): boolean {
  return status?.finishedAt !== undefined;
}

function withoutState(workflow: Workflow, obstacle?: string): SignalReply {
  const { name } = workflow.metadata;
  const state = workflow.status?.state ?? 'Pending';
  if (hasFinished(workflow)) return { ok: false, refusal: 'TooLate', message: `${name} has ended already: ${state}` };
  if ((workflow.spec as Partial<WorkflowSpec>).cancel === true)
    return { ok: false, refusal: 'TooLate', message: `${name} was cancelled` };
  const message =
    obstacle === undefined
      ? `${name} has not started: it is ${state}; send the signal again when it has`
      : `${name} cannot keep a signal: ${obstacle}; send the signal again after that`;
  return { ok: false, refusal: 'NotStarted', message };
}

/** Tells the sender whether a signal may have counted although `signalWorkflow` threw. */
export function describeSignalFailure(error: RunStoreUnavailable, { metadata }: Workflow): string {
  return isRedisFull(error)
    ? `the signal did not count, because the Redis of ${metadata.name} is full; raise its maxmemory or delete ` +
        'unneeded keys, and send the signal again'
    : `${error.message}; it is not known whether the signal counted, and it is safe to send the same signal again`;
}
