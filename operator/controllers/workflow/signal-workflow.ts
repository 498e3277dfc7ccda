// Delivers a signal to the run of a Workflow, in the Redis that is its home. The data API calls it for Kubernetes users,
// and the operator for messages from the broker. It needs no leading operator: the engine finds the signal later.
import { defined } from '#core/base/defined.ts';
import type { Result } from '#core/base/result.ts';
import { run48Of } from '#core/base/task-id.ts';
import type { ParsedSignal } from '#core/resources/queue-contents/signal.ts';
import { objectName } from '#core/resources/scalar-schemas.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { SignalReply } from '#core/workflow/signals/accept-signal.ts';
import { signalRequestOf, type SignalSender } from '#core/workflow/signals/signal-request.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import { workflowNameOf } from '#io/sent-canvases/run-names.ts';
import type { ConnectionRef, OpenConnection } from '../../connections/connection-state.ts';
import { runOwnerOf } from '../../engine/registry/retention-on-redis.ts';
import { planWorkflow, withOutlinedSpec, type PlannedWorkflow } from './workflow-plan.ts';
import { NamespaceRoutes } from './workflow-router.ts';

export interface SignalDelivery {
  readonly signal: ParsedSignal;
  readonly sender: SignalSender;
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
  const planned = planWorkflow(withOutlinedSpec(workflow));
  if (!planned.ok) return withoutState(workflow);
  const home = workflow.status?.home?.connection ?? (await futureHomeOf(workflow, planned.value, delivery));
  if (home === undefined) return withoutState(workflow);
  const connected = await delivery.connect({ namespace, name: home });
  if (!connected.ok) throw new RunStoreUnavailable(connected.error);
  return deliverAt(connected.value, workflow, planned.value, delivery);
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

/** The connection on which the run is going to start. Undefined if it will not start, or its first task has no queue. */
async function futureHomeOf(
  workflow: Workflow,
  { outline, spec }: PlannedWorkflow,
  { taskQueues }: SignalDelivery,
): Promise<string | undefined> {
  if (outline === undefined || hasFinished(workflow) || spec.cancel === true) return undefined;
  const routes = new NamespaceRoutes(await taskQueues(), []);
  const found = routes.find({ ...outline.firstTask, defaultQueue: outline.defaultQueue });
  return 'queue' in found ? found.queue.connection : undefined;
}

function hasFinished({ status }: Workflow): boolean {
  return status?.finishedAt !== undefined;
}

function withoutState(workflow: Workflow): SignalReply {
  const [{ name }, state] = [workflow.metadata, workflow.status?.state ?? 'Pending'];
  if (!hasFinished(workflow) && (workflow.spec as Partial<WorkflowSpec>).cancel === true)
    return { ok: false, refusal: 'TooLate', message: `${name} was cancelled` };
  return hasFinished(workflow)
    ? { ok: false, refusal: 'TooLate', message: `${name} has ended already: ${state}` }
    : {
        ok: false,
        refusal: 'NotStarted',
        message: `${name} has not started: it is ${state}; send the signal again when it has`,
      };
}
