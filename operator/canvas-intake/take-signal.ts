// Takes an `arpeggio.signal` message from a canvas queue, delivers it to its run, and stores the reply as the result of
// the message. Anybody who can publish to the broker can send one, so its sender counts as unverified.
import { isoOf } from '#core/base/iso-date.ts';
import { entries } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { truncateText } from '#core/base/truncate.ts';
import { encodeException } from '#core/celery/results/exception.ts';
import { resultTtlSeconds } from '#core/celery/results/result-expiry.ts';
import { decodeResultMeta, encodeResultMeta, readyStatuses } from '#core/celery/results/result-meta.ts';
import { decodeString } from '#core/celery/signature.ts';
import { keyHeader } from '#core/celery/task-message.ts';
import { signalRefused, type SignalCall } from '#core/runs/from-celery/signal-call.ts';
import type { SignalReceipt } from '#core/resources/queue-contents/signal.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { SignalReply } from '#core/runs/workflow/signals/accept-signal.ts';
import { isTrimmed, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { RunStoreUnavailable } from '#io/runs/run-store.ts';
import type { ConnectionRef, OpenConnection } from '../connections/connection-state.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import {
  describeSignalFailure,
  isAboutToStart,
  runNamesOf,
  signalWorkflow,
} from '../controllers/workflow/signal-workflow.ts';
import { WorkflowEvents } from '../controllers/workflow/workflow-events.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { textHeaderIn } from './read-canvas.ts';

export interface SignalContext {
  readonly message: WaitingMessage;
  readonly ports: CanvasPorts;
  readonly deps: Pick<
    ControllerDeps,
    'canvasRuns' | 'client' | 'connections' | 'events' | 'log' | 'nowMs' | 'sealKeys' | 'reflectors'
  >;
}

/** How long after a run was created a signal stays in its queue, until the operator has begun the run. */
const startTimeoutMs = 30_000;
const maxSenderLength = 253;

/** `Deferred` leaves the message in its queue. */
export async function takeSignal(
  { id, call }: { readonly id: string; readonly call: SignalCall },
  context: SignalContext,
): Promise<'Stored' | 'Rejected' | 'Deferred'> {
  const { isAnswered, target } = await earlierDeliveryOf(id, context);
  const reply = isAnswered ? 'Answered' : await deliver({ id, target, ...call }, context);
  if (reply === 'Deferred') return reply;
  if (reply !== 'Answered') await storeReply(id, reply, context);
  await context.message.remove();
  if (reply === 'Answered' || reply.ok) return 'Stored';
  logRefusedSignal(id, reply.error, context);
  return 'Rejected';
}

/**
 * A redelivered message must not count for a later pass of a loop. So its result has the reply, or before that the
 * target for which the signal was about to be stored.
 */
async function earlierDeliveryOf(
  id: string,
  { ports }: SignalContext,
): Promise<{ readonly isAnswered: boolean; readonly target?: string | undefined }> {
  const [text] = await ports.results.read([id]);
  const stored = decodeResultMeta(text ?? '');
  if (!stored.ok) return { isAnswered: false };
  const { status, resultText } = stored.value;
  return { isAnswered: readyStatuses.has(status), target: decodeString(entries(resultText)?.get('target')) };
}

/** Many clients never read a result. */
export function logRefusedSignal(id: string, why: string, { ports, deps }: Omit<SignalContext, 'message'>): void {
  deps.log.warn({ ...ports.connection.ref, taskId: truncateText(id, 255), why }, 'a signal was refused');
}

async function deliver(
  { id, target, signal, sender: given }: SignalCall & { readonly id: string; readonly target: string | undefined },
  context: SignalContext,
): Promise<Result<SignalReceipt, string> | 'Deferred'> {
  const { ports, deps } = context;
  const { namespace } = ports.connection.ref;
  const workflow = await findRun(runNamesOf(signal), context);
  if (workflow === undefined) return fail(`there is no run ${signal.workflow} in namespace ${namespace}`);
  if (isReachableSoon(workflow, deps)) return 'Deferred';
  const sender = truncateText(senderOf(given, context), maxSenderLength);
  let connection: string | undefined;
  try {
    const reply = await signalWorkflow(workflow, {
      signal,
      sender: { sender, groups: [], verified: false },
      sealKeys: deps.sealKeys,
      connect: (ref) => {
        connection = ref.name;
        return Promise.resolve(openConnectionOf(ref, context));
      },
      taskQueues: () => Promise.resolve(deps.reflectors.taskQueues.group(namespace)),
      target,
      saveTarget: (next) => storeTarget(id, next, context),
    });
    return reply.ok ? ok({ outcome: reply.outcome, isEarly: reply.isEarly }) : refuse(workflow, reply, deps);
  } catch (error) {
    // The failure of another connection's Redis must not block this queue.
    if (!(error instanceof RunStoreUnavailable) || connection === ports.connection.ref.name) throw error;
    return fail(describeSignalFailure(error, workflow));
  }
}

/** The author of a Workflow chooses the arguments of its steps, but not the header that names its run. */
function senderOf(given: string | undefined, { message, ports, deps }: SignalContext): string {
  const uid = textHeaderIn(message.text, keyHeader)?.split('/')[0];
  if (uid === undefined) return given ?? textHeaderIn(message.text, 'origin') ?? 'unknown';
  const isSender = (run: CachedWorkflow): boolean =>
    runUidOf(run) === uid && run.metadata.namespace === ports.connection.ref.namespace;
  const run = deps.reflectors.workflows.list().find(isSender) ?? deps.canvasRuns.list().find(isSender);
  return `workflow/${run?.metadata.name ?? uid}`;
}

function refuse(
  workflow: Workflow,
  { refusal, message }: Extract<SignalReply, { ok: false }>,
  { events }: SignalContext['deps'],
): Result<never, string> {
  if (refusal === 'NotStarted') new WorkflowEvents(events).recordSignalRefused(workflow, message);
  return fail(message);
}

/** Whether the run is about to begin, or its connection is being opened. */
function isReachableSoon(workflow: Workflow, deps: SignalContext['deps']): boolean {
  const { namespace, creationTimestamp } = workflow.metadata;
  const name = homeOf(workflow);
  if (isAboutToStart(workflow)) return deps.nowMs() - Date.parse(creationTimestamp) < startTimeoutMs;
  return name !== undefined && deps.connections.get({ namespace, name }).state === 'Opening';
}

function homeOf({ status }: Workflow): string | undefined {
  return status?.home?.connection;
}

/** The cache of Workflows may lack one that was just created, so the API server has the last word. */
async function findRun(names: readonly string[], { ports, deps }: SignalContext): Promise<Workflow | undefined> {
  const refs = names.map((name) => ({ namespace: ports.connection.ref.namespace, name }));
  const known = refs.map((metadata) => deps.canvasRuns.workflowAt(keyOf({ metadata }))).find(Boolean);
  const whole = known !== undefined && isTrimmed(known) ? deps.reflectors.workflows.whole.peek(known) : known;
  if (whole !== undefined) return whole;
  const read = await Promise.all(refs.map((ref) => readObject<Workflow>(deps.client, resources.workflows, ref)));
  return read.find(Boolean);
}

function openConnectionOf(ref: ConnectionRef, { deps }: SignalContext): Result<OpenConnection, string> {
  const found = deps.connections.get(ref);
  return found.state === 'Ready' ? ok(found.connection) : fail(`connection ${ref.name} is not ready`);
}

async function storeTarget(id: string, target: string, { ports }: SignalContext): Promise<void> {
  const text = encodeResultMeta({ id, status: 'STARTED', resultText: stringifyJson({ target }), dateDone: null });
  await ports.results.store([{ id, text, expiresSeconds: resultTtlSeconds(text, undefined) }]);
}

async function storeReply(
  id: string,
  reply: Result<SignalReceipt, string>,
  { ports, deps }: SignalContext,
): Promise<void> {
  const resultText = reply.ok ? stringifyJson(reply.value) : encodeException(signalRefused(reply.error));
  const text = encodeResultMeta({
    id,
    status: reply.ok ? 'SUCCESS' : 'FAILURE',
    resultText,
    dateDone: isoOf(deps.nowMs()),
  });
  await ports.results.store([{ id, text, isForWorkers: true, expiresSeconds: resultTtlSeconds(text, undefined) }]);
}
