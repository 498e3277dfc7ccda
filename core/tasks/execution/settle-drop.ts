// Decides which results to store and which messages to publish when a user drops a waiting message from a queue.
import { encodeCarrier, carrierTask } from '#core/celery/carrier.ts';
import { decodeSignature, decodeSignatures } from '#core/celery/signature.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { errbacksOf, unreachableTasksOf } from './unreachable-tasks.ts';
import { settle, type ChordPart, type TaskEffects } from './settle.ts';
import type { SettleContext } from './settle-context.ts';

/**
 * Treats a dropped message as revoked. Celery would leave the rest of its chain PENDING forever, and a following chord
 * incomplete. Here they end too.
 */
export function settleDrop(message: TaskMessage, context: SettleContext): TaskEffects {
  const revoked = settle(message, { kind: 'Revoked', reason: 'dropped' }, context);
  const { ended } = revoked;
  if (ended === undefined) return revoked;
  const later = message.embed.chain.flatMap(unreachableTasksOf);
  const storesResult = message.ignoreResult !== true || message.headers.has(keyHeader);
  const ids = later.flatMap(({ id }) => (id === undefined || id === message.id ? [] : [id]));
  const parts = later.flatMap(({ id = context.newId(), awaitedBy }) =>
    awaitedBy === undefined ? [] : [{ ...awaitedBy, taskId: id, status: ended.status, resultText: ended.resultText }],
  );
  return {
    ...revoked,
    store: [
      ...(storesResult ? revoked.store : []),
      ...ids.map((id) => ({ ...ended, id, groupId: null, parentId: null })),
    ],
    chordParts: [...revoked.chordParts, ...parts],
  };
}

/**
 * Puts the errbacks of a chord's failed body into a carrier. Only a worker knows which arguments an errback takes, and
 * the carrier leaves that decision to it.
 */
export function withCarriedErrbacks(effects: TaskEffects, part: ChordPart, { newId }: SettleContext): TaskEffects {
  const { ended, publish } = effects;
  const body = decodeSignature(part.body);
  const [first] = publish;
  if (first === undefined || ended === undefined || !body.ok || !effects.store.includes(ended)) return effects;
  const errbacks = decodeSignatures(errbacksOf(body.value));
  if (!errbacks.ok) return effects;
  const { task, argsText, kwargsText } = body.value;
  const failed = { id: ended.id, task, argsText, kwargsText };
  const call = encodeCarrier({ groupId: part.groupId, failed, handlerId: newId(), errbacks: errbacks.value });
  const carrier = { ...call, id: newId(), task: carrierTask, queue: first.queue, deliveryTag: newId() };
  return { ...effects, publish: [{ ...carrier, ignoreResult: true }] };
}
