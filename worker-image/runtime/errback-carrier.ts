// Handles an errback carrier: the message with which the engine has a worker call the errbacks of a failed task, in a
// form that unmodified Celery workers also understand (`core/celery/carrier.ts`).
import { decodeCarrier, type Carrier } from '#core/celery/carrier.ts';
import { celeryException, encodeException, exceptionRepr } from '#core/celery/results/exception.ts';
import { decodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeSignature, type Signature } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { isoOf } from '#core/base/iso-date.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { errbackArgs, errbackDrafts, takesFailure } from '#core/tasks/execution/errbacks.ts';
import type { Outcome, RaisedError } from '#core/tasks/execution/outcome.ts';
import { noEffects, type TaskEffects } from '#core/tasks/execution/settle.ts';
import type { SettleContext } from '#core/tasks/execution/settle-context.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { settlementOf } from './apply-effects.ts';
import { tryUntilStored } from './try-until-stored.ts';
import type { Settler } from './settler.ts';
import type { WorkerPorts } from './worker-ports.ts';

export interface CarrierPorts {
  readonly ports: Pick<WorkerPorts, 'results' | 'log' | 'after'>;
  readonly settler: Settler;
  readonly context: SettleContext;
  /**
   * Runs a task in this worker. Resolves to undefined if the worker killed the task while draining. The carrier message
   * is then requeued.
   */
  readonly run: (message: TaskMessage) => Promise<Outcome | undefined>;
}

/**
 * Handles an errback carrier as Celery does: calls the errbacks with the failed task's request and error, then stores a
 * ChordError under the handler's id, which shows that they were called. Unlike Celery, it never runs the task again
 * when the result store says that the task succeeded.
 */
export async function handleCarrier(delivery: Delivery, message: TaskMessage, deps: CarrierPorts): Promise<void> {
  const { settler, context, ports } = deps;
  const carrier = decodeCarrier(message.argsText);
  if (!carrier.ok) {
    const deadLetter = { reason: carrier.error.code, message: carrier.error.message };
    return settler.settle(settlementOf(delivery, { ...noEffects, deadLetter }));
  }
  const raised = await storedErrorOf(carrier.value, ports);
  const store = [handlerMeta(carrier.value, raised, context)];
  if (raised === 'Succeeded') return settler.settle(settlementOf(delivery, { ...noEffects, store }));
  const asFailed = { ...message, ...carrier.value.failed };
  const [here, elsewhere] = partition(carrier.value.errbacks, context);
  for (const errback of here) {
    const argsText = errbackArgs(errback, asFailed, raised, context);
    const call = { ...message, id: context.newId(), task: errback.task, argsText, kwargsText: errback.kwargsText };
    const outcome = await deps.run(call);
    if (outcome === undefined) return;
    if (outcome.kind === 'Revoked')
      return settler.settle(settlementOf(delivery, revokedHandler(carrier.value, context)));
    if (outcome.kind !== 'Succeeded')
      ports.log.warn({ task: errback.task, taskId: call.id, outcome: outcome.kind }, 'an errback did not succeed');
  }
  const embed = { ...message.embed, errbacks: elsewhere.map(encodeSignature) };
  const { drafts } = errbackDrafts({ ...asFailed, embed }, raised, context);
  return settler.settle(settlementOf(delivery, { ...noEffects, publish: drafts, store }));
}

/** The failed task's error from the result store, or `Succeeded` if the task succeeded after all. */
async function storedErrorOf(
  { failed }: Carrier,
  ports: Pick<WorkerPorts, 'results' | 'log' | 'after'>,
): Promise<RaisedError | 'Succeeded'> {
  const [text] = await tryUntilStored(ports, () => ports.results.read([failed.id]));
  const stored = text === undefined ? undefined : decodeResultMeta(text);
  if (stored?.ok === true && stored.value.status === 'SUCCESS') return 'Succeeded';
  if (stored?.ok !== true || stored.value.excType === undefined) {
    return {
      exception: celeryException('ChordError', `no failure is stored for the task ${failed.id}`),
      traceback: null,
    };
  }
  const {
    excType: type,
    excMessageText: messageText = '[]' as JsonText,
    excModule: module = '',
    traceback,
  } = stored.value;
  return { exception: { type, messageText, module }, traceback };
}

function handlerMeta(
  { handlerId, failed }: Carrier,
  raised: RaisedError | 'Succeeded',
  { nowMs }: SettleContext,
): ResultMeta {
  const text =
    raised === 'Succeeded' ? `${failed.id} succeeded; no errback was called` : exceptionRepr(raised.exception);
  const resultText = encodeException(celeryException('ChordError', text));
  return { id: handlerId, status: 'FAILURE', resultText, children: [], traceback: null, dateDone: isoOf(nowMs) };
}

/** Stores REVOKED under the handler's id, so that whoever waits for the handler learns that it was terminated. */
function revokedHandler({ handlerId: id }: Carrier, { nowMs }: SettleContext): TaskEffects {
  const resultText = encodeException(celeryException('TaskRevokedError', 'terminated'));
  const meta = { id, status: 'REVOKED', resultText, children: [], traceback: null, dateDone: isoOf(nowMs) };
  return { ...noEffects, store: [meta] };
}

function partition(
  errbacks: readonly Signature[],
  context: SettleContext,
): [here: Signature[], elsewhere: Signature[]] {
  const isHere = ({ task }: Signature): boolean => takesFailure(task, context);
  return [errbacks.filter(isHere), errbacks.filter((each) => !isHere(each))];
}
