// Delivers a signal to the run of a Workflow, in the Redis that is its home. The data API calls it for Kubernetes users,
// and the operator for messages from the broker. It needs no leading operator: the engine finds the signal later.
import type { Result } from '#core/base/result.ts';
import type { ParsedSignal } from '#core/resources/queue-contents/signal.ts';
import { objectName } from '#core/resources/scalar-schemas.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { SignalReply } from '#core/workflow/signals/accept-signal.ts';
import { signalRequestOf, type SignalSender } from '#core/workflow/signals/signal-request.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import { RedisRunStore } from '#io/runs/redis/redis-run-store.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import { workflowNameOf } from '#io/sent-canvases/run-names.ts';
import type { ConnectionRef, OpenConnection } from '../../connections/connection-state.ts';
import { runOwnerOf } from '../../engine/registry/retention-on-redis.ts';
import { planWorkflow } from './workflow-plan.ts';

export interface SignalDelivery {
  readonly signal: ParsedSignal;
  readonly sender: SignalSender;
  readonly connect: (ref: ConnectionRef) => Promise<Result<OpenConnection, string>>;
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
export async function signalWorkflow(
  workflow: Workflow,
  { signal, sender, connect }: SignalDelivery,
): Promise<SignalReply> {
  const { metadata, status: { run: run48, home } = {} } = workflow;
  const { name, namespace } = metadata;
  const uid = runUidOf(workflow);
  if (![undefined, uid, metadata.uid].includes(signal.uid))
    return { ok: false, refusal: 'Conflict', message: `${name} was deleted and created again; check the new run` };
  const planned = planWorkflow(workflow);
  if (!planned.ok || run48 === undefined || home === undefined) return withoutState(workflow);
  const connected = await connect({ namespace, name: home.connection });
  if (!connected.ok) throw new RunStoreUnavailable(connected.error);
  const { results: client, settings } = connected.value;
  const store = new RedisRunStore({ client, prefix: settings.resultKeyPrefix, owner: runOwnerOf(connected.value) });
  const { plan } = planned.value;
  const reply = await deliverSignal(store, { key: { uid, run48 }, plan }, signalRequestOf(plan, signal, sender));
  return !reply.ok && reply.refusal === 'NotStarted' && hasFinished(workflow) ? withoutState(workflow) : reply;
}

function hasFinished({ status }: Workflow): boolean {
  return status?.finishedAt !== undefined;
}

function withoutState(workflow: Workflow): SignalReply {
  const [{ name }, state] = [workflow.metadata, workflow.status?.state ?? 'Pending'];
  return hasFinished(workflow)
    ? { ok: false, refusal: 'TooLate', message: `${name} has ended already: ${state}` }
    : {
        ok: false,
        refusal: 'NotStarted',
        message: `${name} has not started: it is ${state}; send the signal again when it has`,
      };
}
