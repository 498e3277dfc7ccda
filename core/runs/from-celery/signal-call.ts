// Lets a Celery client signal a waiting run, with `send_task('arpeggio.signal', [run, name, value])`.
import { msOf } from '#core/base/iso-date.ts';
import { elements, entries } from '#core/base/json-span.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { CeleryException } from '#core/celery/results/exception.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { parseSignal, type ParsedSignal } from '#core/resources/queue-contents/signal.ts';

/** The task name under which clients send signals to a canvas queue. No worker implements it. */
export const signalTask = 'arpeggio.signal';

export interface SignalCall {
  readonly signal: ParsedSignal;
  /** Who the message says that it is from. Nothing verifies that. */
  readonly sender: string | undefined;
}

const positionalFields = ['workflow', 'signal', 'value'];

/** Parses such a message. The error is a message for the client. */
export function signalCallOf(message: TaskMessage, nowMs: number): Result<SignalCall, string> {
  const args = elements(message.argsText) ?? [];
  if (args.length < 2 || args.length > positionalFields.length)
    return fail(`${signalTask} was given ${args.length} arguments; write [run, name] or [run, name, value]`);
  const misuse = misuseOf(message, nowMs);
  if (misuse !== undefined) return fail(`${signalTask} ${misuse}; send it alone when it is due, such as from a task`);
  const fields = entries(message.kwargsText) ?? new Map<string, JsonText>();
  const sender = decodeString(fields.get('sender'));
  if (sender !== undefined) fields.delete('sender');
  for (const [at, text] of args.entries()) fields.set(positionalFields[at] ?? '', text);
  const parsed = parseSignal(fields);
  return parsed.ok ? ok({ signal: parsed.value, sender }) : parsed;
}

function misuseOf({ embed, group, eta }: TaskMessage, nowMs: number): string | undefined {
  if (embed.chain.length + embed.callbacks.length + embed.errbacks.length > 0 || group !== null)
    return 'cannot be part of a canvas, or have link or link_error';
  return eta !== null && msOf(eta) > nowMs ? 'cannot have an eta or a countdown' : undefined;
}

/** The exception for a signal that did not count. Celery clients create the class dynamically. */
export function signalRefused(reason: string): CeleryException {
  return { type: 'SignalRefused', module: 'arpeggio', messageText: stringifyJson([reason]) };
}
