// Turns a signal as a client sent it into the request that the engine judges.
import { defined } from '#core/base/defined.ts';
import { jsonIn } from '#core/base/json-fields.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import type { Plan, WaitStep } from '#core/runs/canvas/plan.ts';
import type { ParsedSignal } from '#core/resources/queue-contents/signal.ts';
import { asJsonNumber, isOfType } from '#core/resources/templates/parameters.ts';
import { stringifyUnmarked } from '#core/resources/workflow/marked-numbers.ts';
import type { SignalRequest } from './accept-signal.ts';

export type SignalSender = Pick<SignalRequest, 'sender' | 'groups' | 'verified'>;

/** A signal without the run that it addresses. */
export type SignalContent = Omit<ParsedSignal, 'workflow' | 'uid'>;

export function signalRequestOf(plan: Plan, content: SignalContent, sender: SignalSender): SignalRequest {
  const { signal: name, text, fail: failure, note, item, pass } = content;
  const value = text === undefined ? content.value : valueOfTyped(text, waitNamed(plan, name)?.type);
  return { name, ...sender, ...defined({ value, failure, note, item, pass }) };
}

/** Without a cluster there are no users, so the sender counts as verified and as a member of the step's groups. */
export function localRequestOf(plan: Plan, content: SignalContent): SignalRequest {
  const groups = waitNamed(plan, content.signal)?.groups ?? [];
  return signalRequestOf(plan, content, { sender: 'local', verified: true, groups });
}

function waitNamed(plan: Plan, signal: string): WaitStep | undefined {
  return plan.steps.find((step): step is WaitStep => step.kind === 'Wait' && step.signal === signal);
}

/**
 * Text that is not JSON stays text, so that `approve` needs no quotes. Numbers are read as in a parameter. A malformed
 * object, list or quoted string is returned as it is, so that the signal is refused.
 */
export function valueOfTyped(text: string, type: WaitStep['type']): JsonText {
  // Without a type, `+4930123` is more likely a phone number.
  const json = type !== undefined && isOfType(type, 'number') ? asJsonNumber(text) : text;
  const parsed = type === 'string' ? undefined : jsonIn(json, parseJson);
  if (parsed === undefined && type === undefined && /^\s*[[{"]/.test(text)) return text as JsonText;
  return stringifyUnmarked(parsed === undefined ? text : parsed);
}
