declare const brand: unique symbol;

/** The id of one message. Every new message gets a new id; a message that only moves to another queue keeps its id. */
export type TaskId = string & { readonly [brand]: true };

/**
 * `Carrier`: the message exists only to call an errback in an unmodified Celery worker. `Note`: there is no message.
 * Our worker stores a note under this id, which tells the operator that the `Message` with the same fields leaves no
 * result. `Record`: there is no message either. Workers of pools store their latest `AttemptNote` under this id.
 */
export type MessageKind = 'Message' | 'Carrier' | 'Note' | 'Record';

/** The content of an id. All numbers are unsigned integers; `run48` is twelve lower-case hex digits. */
export interface TaskIdFields {
  readonly run48: string;
  /** 12 bits. */
  readonly round: number;
  /** 20 bits: the pre-order index of the element as the user wrote it. */
  readonly step: number;
  /** 24 bits: the item or chunk of a map; 0 outside a map. */
  readonly member: number;
  /** 16 bits. */
  readonly attempt: number;
  readonly kind: MessageKind;
}

export const maxRound = 0xfff;
export const maxStep = 0xfffff;
export const maxMember = 0xffffff;
export const maxAttempt = 0xffff;

const kindBits: Record<MessageKind, number> = { Message: 0, Carrier: 1, Note: 2, Record: 3 };
const kinds: readonly MessageKind[] = ['Message', 'Carrier', 'Note', 'Record'];

/**
 * Encodes the fields as a UUIDv8 (RFC 9562 §5.8), from which `decodeTaskId` reads them back. Its 122 free bits hold, in
 * order: run 48, round 12, step 20, member 24, attempt 16, kind 2; version and variant bits are skipped. The layout
 * must never change, because live queues hold such ids.
 *
 *     rrrrrrrr-rrrr-8ooo-Vsss-ssmmmmmmaaaa   (V = variant, which shifts everything after it by two bits)
 */
export function encodeTaskId(fields: TaskIdFields): TaskId {
  const { run48, round, step, member, attempt } = fields;
  // The 62 bits after the variant, split into 30 and 32 bits because a JavaScript number holds only 53.
  const low = ((member & 0x3fff) * 0x40000 + attempt * 4 + kindBits[fields.kind]) >>> 0;
  const high = step * 0x400 + (member >>> 14);
  const tail = (high + 0x80000000).toString(16).padStart(8, '0') + hex(low, 8);
  return `${run48.slice(0, 8)}-${run48.slice(8)}-8${hex(round, 3)}-${tail.slice(0, 4)}-${tail.slice(4)}` as TaskId;
}

const shape = /^([0-9a-f]{8})-([0-9a-f]{4})-8([0-9a-f]{3})-([89ab][0-9a-f]{3})-([0-9a-f]{12})$/;

/** Returns undefined for an id from another client. */
export function decodeTaskId(id: string): TaskIdFields | undefined {
  const match = shape.exec(id);
  if (match === null) return undefined;
  const [, runHigh = '', runLow = '', round = '', fourth = '', fifth = ''] = match;
  const tail = fourth + fifth;
  const high = Number.parseInt(tail.slice(0, 8), 16) - 0x80000000;
  const low = Number.parseInt(tail.slice(8), 16);
  const kind = kinds[low % 4];
  if (kind === undefined) return undefined;
  return {
    run48: runHigh + runLow,
    round: Number.parseInt(round, 16),
    step: Math.floor(high / 0x400),
    member: (high % 0x400) * 0x4000 + Math.floor(low / 0x40000),
    attempt: Math.floor(low / 4) % 0x10000,
    kind,
  };
}

/**
 * The id of the note that says that this message leaves no result; undefined when the id is not that of a `Message`.
 */
export function noteIdOf(id: string): TaskId | undefined {
  const fields = decodeTaskId(id);
  return fields?.kind === 'Message' ? encodeTaskId({ ...fields, kind: 'Note' }) : undefined;
}

/** The id of the latest note about this message's attempts; undefined when the id is not that of a `Message`. */
export function recordIdOf(id: string): TaskId | undefined {
  const fields = decodeTaskId(id);
  return fields?.kind === 'Message' ? encodeTaskId({ ...fields, kind: 'Record' }) : undefined;
}

/** The first 48 bits of a Workflow's UID: its first twelve hex digits. */
export function run48Of(uid: string): string {
  return uid.replaceAll('-', '').slice(0, 12);
}

/** The shard of a run, one of 256: the first byte of its UID. It never changes. */
export function shardOf(run48: string): number {
  return Number.parseInt(run48.slice(0, 2), 16);
}

function hex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}
