// Decides which results to store and which messages to publish when a user drops a waiting message from a queue.
import { encodeCarrier, carrierTask } from '../celery/carrier.ts';
import { decodeSignature, decodeSignatures } from '../celery/signature.ts';
import { keyHeader, type TaskMessage } from '../celery/task-message.ts';
import { errbacksOf, neverRun } from './never-run.ts';
import { settle, type ChordPart, type Leavings } from './settle.ts';
import type { SettleContext } from './settle-context.ts';

/**
 * Treats a dropped message as revoked. Celery would leave the rest of its chain PENDING forever, and a following chord
 * incomplete. Here they end too.
 */
export function settleDrop(message: TaskMessage, context: SettleContext): Leavings {
  const own = settle(message, { kind: 'Revoked', reason: 'dropped' }, context);
  const { ended } = own;
  if (ended === undefined) return own;
  const later = message.embed.chain.flatMap(neverRun);
  const isWanted = message.ignoreResult !== true || message.headers.has(keyHeader);
  const ids = later.flatMap(({ id }) => (id === undefined || id === message.id ? [] : [id]));
  const parts = later.flatMap(({ id = context.newId(), awaitedBy }) =>
    awaitedBy === undefined ? [] : [{ ...awaitedBy, taskId: id, status: ended.status, resultText: ended.resultText }],
  );
  return {
    ...own,
    store: [...(isWanted ? own.store : []), ...ids.map((id) => ({ ...ended, id, groupId: null, parentId: null }))],
    chordParts: [...own.chordParts, ...parts],
  };
}

/**
 * Puts the errbacks of a chord's failed body into a carrier. Only a worker knows which arguments an errback takes, and
 * the carrier leaves that decision to it.
 */
export function withCarriedErrbacks(leavings: Leavings, part: ChordPart, { newId }: SettleContext): Leavings {
  const [{ ended, publish }, body] = [leavings, decodeSignature(part.body)];
  const [first] = publish;
  if (first === undefined || ended === undefined || !body.ok || !leavings.store.includes(ended)) return leavings;
  const errbacks = decodeSignatures(errbacksOf(body.value));
  if (!errbacks.ok) return leavings;
  const { task, argsText, kwargsText } = body.value;
  const failed = { id: ended.id, task, argsText, kwargsText };
  const call = encodeCarrier({ groupId: part.groupId, failed, handlerId: newId(), errbacks: errbacks.value });
  const carrier = { ...call, id: newId(), task: carrierTask, queue: first.queue, deliveryTag: newId() };
  return { ...leavings, publish: [{ ...carrier, ignoreResult: true }] };
}
