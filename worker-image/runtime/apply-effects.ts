// Carries out the effects of a finished task, as `core/tasks/execution/settle.ts` decided them: stores results,
// publishes the following messages, reports to Celery's chords, and acknowledges the message.
import { encodeResultMeta, type ResultMeta } from '#core/celery/results/result-meta.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { failedReason } from '#core/tasks/execution/failed-dead-letter.ts';
import type { ChordPart, TaskEffects } from '#core/tasks/execution/settle.ts';
import type { SettleContext } from '#core/tasks/execution/settle-context.ts';
import type { Delivery, Publication, Settlement } from '#io/brokers/broker.ts';
import { reportChordPart } from '#io/results/chord-report.ts';
import { tryUntilStored, type RetryPorts } from './try-until-stored.ts';
import type { Settler } from './settler.ts';
import type { WorkerPorts } from './worker-ports.ts';

export interface ApplyEffectsPorts extends Pick<WorkerPorts, 'results' | 'chords'>, RetryPorts {
  readonly settler: Settler;
  /** Called before the failure of a chord's body is stored. `member` is the last that has ended. Never rejects. */
  readonly onChordFailure?: (member: TaskMessage, failure: ResultMeta) => Promise<void>;
}

/** The message is acknowledged last, so that another worker gets it after a crash. */
export function applyEffects(
  delivery: Delivery,
  message: TaskMessage,
  effects: TaskEffects,
  { ports, context }: { readonly ports: ApplyEffectsPorts; readonly context: SettleContext },
): Promise<void> {
  if (effects.chords.size > 0 || effects.chordParts.length > 0)
    return applyWithChords(delivery, message, effects, { ports, context });
  return ports.settler.settle(finalSettlementOf(delivery, effects));
}

async function applyWithChords(
  delivery: Delivery,
  message: TaskMessage,
  effects: TaskEffects,
  { ports, context }: { readonly ports: ApplyEffectsPorts; readonly context: SettleContext },
): Promise<void> {
  await expectMembers(effects, ports);
  if (effects.chordParts.length === 0) return ports.settler.settle(finalSettlementOf(delivery, effects));
  await ports.settler.settle({ ...settlementOf(delivery, effects), tag: undefined });
  for (const part of effects.chordParts) await applyChordPart(delivery, message, part, { ports, context });
  await ports.settler.settle({
    publications: [],
    results: [],
    deadLetters: [],
    tag: delivery.tag,
    ...unprovenEndOf(effects),
  });
}

/** The only settlement of a task that reports to no chord. */
function finalSettlementOf(delivery: Delivery, effects: TaskEffects): Settlement {
  const settlement = settlementOf(delivery, effects);
  return effects.store.length === 0 ? { ...settlement, ...unprovenEndOf(effects) } : settlement;
}

/**
 * Somebody may resend a dead letter. That of a failed task then arrives as a new call, which no record of its end
 * blocks.
 */
function unprovenEndOf({ deadLetter }: TaskEffects): Pick<Settlement, 'endsWithoutProof'> {
  return deadLetter !== undefined && deadLetter.reason !== failedReason ? {} : { endsWithoutProof: true };
}

/** Reports to one chord. If its body fails, another chord may wait for that body. */
async function applyChordPart(
  delivery: Delivery,
  message: TaskMessage,
  part: ChordPart,
  { ports, context }: { readonly ports: ApplyEffectsPorts; readonly context: SettleContext },
): Promise<void> {
  const { leavings, finish } = await tryUntilStored(ports, () => reportChordPart(message, part, { ports, context }));
  if (leavings.ended?.status === 'FAILURE') await ports.onChordFailure?.(message, leavings.ended);
  await expectMembers(leavings, ports);
  await ports.settler.settle({ ...settlementOf(delivery, leavings), tag: undefined });
  for (const next of leavings.chordParts) await applyChordPart(delivery, message, next, { ports, context });
  await tryUntilStored(ports, finish);
}

/** Stores the size of each new chord, which must be known before its first member can report. */
async function expectMembers({ chords }: TaskEffects, ports: ApplyEffectsPorts): Promise<void> {
  for (const [groupId, header] of chords) {
    await tryUntilStored(ports, () => ports.chords.expect(groupId, header.reports, header.nesting));
  }
}

export function settlementOf(delivery: Delivery, { publish, store, deadLetter, ended }: TaskEffects): Settlement {
  const settlement = {
    publications: publish.map(publicationOf),
    results: store.map(writeOf),
    deadLetters: deadLetter === undefined ? [] : [{ queue: delivery.queue, text: delivery.text, ...deadLetter }],
    tag: delivery.tag,
  };
  return ended?.status === 'RETRY' ? { ...settlement, isRetry: true } : settlement;
}

function publicationOf(draft: TaskEffects['publish'][number]): Publication {
  return { queue: draft.queue, priority: draft.priority ?? 0, text: encodeTaskMessage(draft) };
}

function writeOf(meta: ResultMeta): Settlement['results'][number] {
  const write = { id: meta.id, text: encodeResultMeta(meta) };
  return meta.keepsEnd === true ? { ...write, keepsEndsFrom: 0 } : write;
}
