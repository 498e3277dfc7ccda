// Carries out the effects of a finished task, as `core/execution/settle.ts` decided them: stores results, publishes the
// following messages, reports to Celery's chords, and acknowledges the message.
import { encodeResultMeta, type ResultMeta } from '#core/celery/result-meta.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { failedReason } from '#core/execution/failed-letter.ts';
import type { ChordPart, Leavings } from '#core/execution/settle.ts';
import type { SettleContext } from '#core/execution/settle-context.ts';
import type { Delivery, Publication, Settlement } from '#io/brokers/broker.ts';
import { reportChordPart } from '#io/results/chord-report.ts';
import { tryUntilStored } from './try-until-stored.ts';
import type { Settler } from './settler.ts';
import type { WorkerPorts } from './worker-ports.ts';

export interface PerformPorts extends Pick<WorkerPorts, 'results' | 'chords' | 'log' | 'after'> {
  readonly settler: Settler;
  /** Called before the failure of a chord's body is stored. `member` is the last that has ended. Never rejects. */
  readonly onChordFailure?: (member: TaskMessage, failure: ResultMeta) => Promise<void>;
}

/** The message is acknowledged last, so that another worker gets it after a crash. */
export function perform(
  delivery: Delivery,
  message: TaskMessage,
  leavings: Leavings,
  { ports, context }: { readonly ports: PerformPorts; readonly context: SettleContext },
): Promise<void> {
  if (leavings.chords.size > 0 || leavings.chordParts.length > 0)
    return performWithChords(delivery, message, leavings, { ports, context });
  return ports.settler.settle(wholeSettlementOf(delivery, leavings));
}

async function performWithChords(
  delivery: Delivery,
  message: TaskMessage,
  leavings: Leavings,
  { ports, context }: { readonly ports: PerformPorts; readonly context: SettleContext },
): Promise<void> {
  await expectMembers(leavings, ports);
  if (leavings.chordParts.length === 0) return ports.settler.settle(wholeSettlementOf(delivery, leavings));
  await ports.settler.settle({ ...settlementOf(delivery, leavings), tag: undefined });
  for (const part of leavings.chordParts) await performPart(delivery, message, part, { ports, context });
  await ports.settler.settle({
    publications: [],
    results: [],
    deadLetters: [],
    tag: delivery.tag,
    ...unproven(leavings),
  });
}

/** The only settlement of a task that reports to no chord. */
function wholeSettlementOf(delivery: Delivery, leavings: Leavings): Settlement {
  const settlement = settlementOf(delivery, leavings);
  return leavings.store.length === 0 ? { ...settlement, ...unproven(leavings) } : settlement;
}

/**
 * Somebody may resend a dead letter. That of a failed task then arrives as a new call, which no record of its end
 * blocks.
 */
function unproven({ deadLetter }: Leavings): Pick<Settlement, 'endsUnproven'> {
  return deadLetter !== undefined && deadLetter.reason !== failedReason ? {} : { endsUnproven: true };
}

/** Reports to one chord. If its body fails, another chord may wait for that body. */
async function performPart(
  delivery: Delivery,
  message: TaskMessage,
  part: ChordPart,
  { ports, context }: { readonly ports: PerformPorts; readonly context: SettleContext },
): Promise<void> {
  const { leavings, finish } = await tryUntilStored(ports, () => reportChordPart(message, part, { ports, context }));
  if (leavings.ended?.status === 'FAILURE') await ports.onChordFailure?.(message, leavings.ended);
  await expectMembers(leavings, ports);
  await ports.settler.settle({ ...settlementOf(delivery, leavings), tag: undefined });
  for (const next of leavings.chordParts) await performPart(delivery, message, next, { ports, context });
  await tryUntilStored(ports, finish);
}

/** Stores the size of each new chord, which must be known before its first member can report. */
async function expectMembers({ chords }: Leavings, ports: PerformPorts): Promise<void> {
  for (const [groupId, header] of chords) {
    await tryUntilStored(ports, () => ports.chords.expect(groupId, header.reports, header.nesting));
  }
}

export function settlementOf(delivery: Delivery, { publish, store, deadLetter, ended }: Leavings): Settlement {
  const settlement = {
    publications: publish.map(publicationOf),
    results: store.map(writeOf),
    deadLetters: deadLetter === undefined ? [] : [{ queue: delivery.queue, text: delivery.text, ...deadLetter }],
    tag: delivery.tag,
  };
  return ended?.status === 'RETRY' ? { ...settlement, isRetry: true } : settlement;
}

function publicationOf(draft: Leavings['publish'][number]): Publication {
  return { queue: draft.queue, priority: draft.priority ?? 0, text: encodeTaskMessage(draft) };
}

function writeOf(meta: ResultMeta): { readonly id: string; readonly text: string } {
  return { id: meta.id, text: encodeResultMeta(meta) };
}
