// Decodes a run's stored state from the reply of a Lua script, and defines the names of the fields that describe
// expanded maps in the run's head (a Redis hash).
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { Signal } from '#core/runs/workflow/signals/signal.ts';
import type { Cancelled, StoredRun } from '#core/runs/workflow/state/advance.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import {
  owningMap,
  slotIndexWithin,
  type OwningMap,
  type ExpandedMap,
  type ExpandedMaps,
} from '#core/runs/workflow/state/expanded-map.ts';

/** Decodes head, state slots, kept and outbox from a script's reply. Undefined if the head or the slots are missing. */
export function decodeStoredRun(reply: readonly unknown[]): StoredRun | undefined {
  const [head, slots, kept, outbox] = reply;
  const fields = pairs(head);
  const number = (name: string): number => Number(fields.get(name) ?? 0);
  if (!fields.has('rev') || !Buffer.isBuffer(slots)) return undefined;
  const maps = mapsOf(fields);
  return {
    head: {
      uid: fields.get('uid') ?? '',
      rev: number('rev'),
      round: number('round'),
      roundsAt: parseNumbers(fields.get('roundsAt')),
      retried: number('retried'),
      planVersion: Number(fields.get('planVersion')?.replace(groupedPlanSuffix, '') ?? 0),
      digest: fields.get('digest') ?? '',
      cancelled: (fields.get('cancelled') ?? '') as Cancelled,
      begunAtMs: number('begunAtMs'),
      ...(fields.has('final') ? { isFinal: true } : {}),
      ...(fields.has('signalled') ? { signalled: number('signalled') } : {}),
      ...defined({ permit: fields.get('permit'), workflow: fields.get('workflow') }),
    },
    slots: new Uint8Array(slots),
    kept: retainedTextsOf(maps, kept),
    maps,
    backlogCounts: backlogCountsOf(fields),
    outbox: list(outbox),
    ...signalsOf(fields),
  };
}

/** The state in which a run would begin at `nowMs`, with the signals that its head has so far. */
export function unstartedRunOf(head: Readonly<Record<string, string>>, nowMs: number): StoredRun | undefined {
  return decodeStoredRun([Object.entries({ ...head, rev: '0', begunAtMs: String(nowMs) }).flat(), Buffer.alloc(0)]);
}

/** The head's field for the signal with this key. */
export function signalField(key: string): string {
  return `s:${key}`;
}

function signalsOf(fields: ReadonlyMap<string, string>): Pick<StoredRun, 'signals'> {
  const named = [...fields].filter(([name]) => name.startsWith('s:'));
  if (named.length === 0) return {};
  return { signals: new Map(named.map(([name, text]) => [name.slice(2), JSON.parse(text) as Signal])) };
}

/** The 48-bit run id, as the head stores it. */
export function decodeRun48(head: unknown): string {
  return pairs(head).get('run48') ?? '';
}

function mapsOf(fields: ReadonlyMap<string, string>): ExpandedMaps {
  const maps = new Map<number, ExpandedMap>();
  for (const [name, value] of fields) {
    if (!name.startsWith('m:') && !name.startsWith('n:')) continue;
    const [base = 0, count = 0, width = 1] = parseNumbers(value);
    const slot = Number(name.slice(2));
    maps.set(slot, { base, count, width, ...defined({ groups: fields.get(groupsField(slot)) }) });
  }
  return maps;
}

function backlogCountsOf(fields: ReadonlyMap<string, string>): ReadonlyMap<string, number> {
  const named = [...fields].filter(([name]) => name.startsWith('q:'));
  return new Map(named.map(([name, held]) => [name.slice(2), Number(held)]));
}

/**
 * The head's field for the map in this state slot. There may be thousands of inner maps, so the scripts never parse
 * theirs.
 */
export function mapField(slot: number, isInner: boolean): string {
  return `${isInner ? 'n' : 'm'}:${slot}`;
}

/** The head's field for the item groups of the map in this state slot. */
export function groupsField(slot: number): string {
  return `g:${slot}`;
}

/**
 * Appended to `planVersion` in the head of a run that has item groups, so that an operator that does not know such
 * groups leaves the run alone instead of giving its members other items.
 */
export const groupedPlanSuffix = '.1';

/**
 * The state slots of failures whose texts the reply left out. These are short, and the operator that resumes the run
 * needs them for its status.
 */
export function unfetchedFailureSlots({ kept, slots }: StoredRun): readonly number[] {
  return [...kept].flatMap(([at, text]) =>
    typeof text === 'number' && slotStateAt(slots, at) !== 'Succeeded' ? [at] : [],
  );
}

/**
 * Maps the fields `step:member` to state slot indexes. There may be 100,000 fields, but of few steps, so each step is
 * looked up once.
 */
function retainedTextsOf(maps: ExpandedMaps, reply: unknown): ReadonlyMap<number, RetainedText> {
  const owners = new Map<number, OwningMap | undefined>();
  const kept = new Map<number, RetainedText>();
  const items: readonly unknown[] = Array.isArray(reply) ? reply : [];
  for (let i = 0; i + 1 < items.length; i += 2) {
    const field = String(items[i]);
    const text = items[i + 1];
    const colon = field.indexOf(':');
    const step = Number(field.slice(0, colon));
    if (!owners.has(step)) owners.set(step, owningMap(maps, step));
    const at = slotIndexWithin(owners.get(step), { step, member: Number(field.slice(colon + 1)) });
    kept.set(at, typeof text === 'number' ? text : (String(text) as JsonText));
  }
  return kept;
}

function parseNumbers(text: string | undefined): readonly number[] {
  return text === undefined || text === '' ? [] : text.split(' ').map(Number);
}

function pairs(reply: unknown): Map<string, string> {
  const items = list(reply);
  const map = new Map<string, string>();
  for (let i = 0; i + 1 < items.length; i += 2) map.set(items[i] ?? '', items[i + 1] ?? '');
  return map;
}

function list(reply: unknown): string[] {
  return Array.isArray(reply)
    ? reply.map((item: unknown) => (Buffer.isBuffer(item) ? item.toString() : String(item)))
    : [];
}
