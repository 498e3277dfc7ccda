// An in-memory port of `read-message.lua` for the simulation. It parses a Celery message to find its `perKey` key, and
// the name by which `unique` recognizes equal calls.
import { createHash } from 'node:crypto';
import { parsePythonJson } from '#core/base/python-json.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { mergedHeader, uniqueHeader } from '#core/celery/headers/merged-call.ts';
import { unstartedHeader, yieldedHeader } from '#core/celery/headers/redelivery.ts';
import { deathsHeader } from '#core/celery/task-message.ts';
import type { KeyPath, KeyRules, UniqueRule } from '#core/queues/traffic/key-rules.ts';

export const noKey = '';
export const behindHeader = 'arpeggio_behind';

/** What `read-message.lua` extracts from a valid message. */
export interface ParsedMessage {
  readonly id: string;
  readonly retries: number;
  readonly key: string;
  /** The name that equal calls share, and their rule. Absent if the message is not deduplicated. */
  readonly call?: { readonly name: string; readonly rule: UniqueRule };
  /** Whether a worker has had this message before, or it is a retry. */
  readonly isOld: boolean;
  readonly hasOutcome: boolean;
  readonly behind: string | undefined;
  readonly parent: string | null | undefined;
}

interface Envelope {
  readonly body: string;
  readonly headers: {
    readonly id: string;
    readonly task: string;
    readonly retries: number;
    readonly parent_id?: string | null;
    readonly [behindHeader]?: string;
  };
}

export function readMessage(text: string, rules: KeyRules): ParsedMessage {
  const { body, headers } = JSON.parse(text) as Envelope;
  const { id, task, retries } = headers;
  const [args, kwargs] = parsePythonJson(atob(body)) as readonly unknown[];
  const at = (path: KeyPath): unknown => valueAt({ task, headers, args, kwargs }, path);
  const key = keyOf(rules.key && at(rules.key));
  const rule = rules.unique[task];
  const equal = rule?.key === undefined ? { args, kwargs } : at(rule.key);
  const isOld = retries > 0 || uniqueHeader in headers || (decodeTaskId(id)?.attempt ?? 0) > 0;
  const others = { behind: headers[behindHeader], parent: headers.parent_id };
  const read = { id, retries, key, isOld, hasOutcome: mergedHeader in headers, ...others };
  if (rule === undefined || equal === undefined) return read;
  const name = createHash('sha1').update(JSON.stringify([task, key]) + canonical(equal));
  return { ...read, call: { name: name.digest('hex'), rule } };
}

/**
 * Where a requeued message goes: whether it keeps the score that it had before a worker claimed it, and whether it goes
 * before all others.
 */
export function requeuePosition(
  text: string,
  key: string,
  before: { readonly score: number; readonly tag: string } | undefined,
): { readonly score?: number; readonly isFirst: boolean; readonly isUnbegun?: boolean } {
  if (before === undefined) return { isFirst: false };
  const { headers } = JSON.parse(text) as { readonly headers: Readonly<Record<string, unknown>> };
  const isYielded = headers[yieldedHeader] === before.tag;
  const isRequeued = headers['redelivered'] === true && (isYielded || !(deathsHeader in headers));
  if (isRequeued || (isYielded && key === noKey)) return { isFirst: false };
  return { score: before.score, isFirst: !isYielded, isUnbegun: isYielded || headers[unstartedHeader] === before.tag };
}

function keyOf(value: unknown): string {
  return value === undefined ? noKey : `=${typeof value === 'string' ? value : canonical(value)}`;
}

function valueAt(within: unknown, [step, ...rest]: KeyPath): unknown {
  if (step === undefined || within === null) return within ?? undefined;
  if (Array.isArray(within)) return typeof step === 'number' ? valueAt(within.at(step), rest) : undefined;
  return typeof within === 'object' ? valueAt((within as Record<string, unknown>)[step], rest) : undefined;
}

function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const parts = Object.entries(value).map(([name, each]) => `${JSON.stringify(name)}:${canonical(each)}`);
  return `{${parts.toSorted().join(',')}}`;
}

/** Sets a header with a string value in the JSON text of a message. */
export function withHeader(text: string, name: string, value: string): string {
  const header = `"${name}":${JSON.stringify(value)}`;
  const old = new RegExp(String.raw`"${name}":\s*"[^"\\]*"`);
  if (old.test(text)) return text.replace(old, () => header);
  return text.replace(/"headers"\s*:\s*\{/, (start) => `${start}${header},`);
}
