// Parses the records of worker-driven runs (small canvases whose workers send each next step) as the Lua scripts return
// them, and encodes and parses the members of the backlog, a Redis sorted set of the runs that wait for the engine.
import type { RecordedClaim, RecordMeta, RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { StepOutcome } from '#core/runs/worker-driven/step-claim.ts';
import type { BacklogEntry } from '../record-store.ts';

const LINES_BEFORE_MESSAGE = 6;

/** Parses the lines of `read-record.lua`. Undefined for an empty or corrupt text: any client may have written it. */
export function parseRecord(text: string | undefined): RunRecord | undefined {
  if (text === undefined || text === '') return undefined;
  const lines = text.split('\n');
  const [name = '', at, owner, flags = '', claims = '', metaText = ''] = lines;
  const meta = parseMeta(metaText);
  if (meta === undefined) return undefined;
  return {
    ...meta,
    name,
    sentAtMs: Number(at),
    owner: owner as RunRecord['owner'],
    isOwed: flags.includes('owed'),
    isCancelled: flags.includes('cancelled'),
    claims: new Map(claims === '' ? [] : claims.split(',').map(parseClaim)),
    message: lines.slice(LINES_BEFORE_MESSAGE).join('\n'),
  };
}

function parseMeta(text: string): RecordMeta | undefined {
  try {
    const meta = JSON.parse(text) as RecordMeta;
    const hasStrings = [meta.uid, meta.id, meta.taskQueue].every((each) => typeof each === 'string');
    const hasSteps = meta.steps.every(
      ({ step, queue, needs }) => Number.isInteger(step) && typeof queue === 'string' && Array.isArray(needs),
    );
    return hasStrings && hasSteps ? meta : undefined;
  } catch {
    return undefined;
  }
}

function parseClaim(text: string): readonly [number, RecordedClaim] {
  const [step, outcome, atMs] = text.split(' ');
  return [Number(step), { outcome: outcome as StepOutcome, atMs: Number(atMs) }];
}

/** Members sort by queue, and then by time. */
export function backlogMember({ queue, dueAtMs, name }: BacklogEntry): string {
  return `${encodeURIComponent(queue)}\n${String(Math.floor(dueAtMs)).padStart(15, '0')}\n${name}`;
}

export function parseBacklogMember(member: string): BacklogEntry {
  const [queue = '', dueAtMs, name = ''] = member.split('\n');
  return { queue: decodeURIComponent(queue), dueAtMs: Number(dueAtMs), name };
}
