// Sends the signals that were given in advance to a local run, each time that their step is due. `arpeggio run` and the
// test APIs use it.
import { defined } from '#core/base/defined.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { parseSignal } from '#core/resources/queue-contents/signal.ts';
import type { WaitingFor } from '#core/resources/workflow/workflow-status.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { decideSignal, type SignalReply } from '#core/runs/workflow/signals/accept-signal.ts';
import { localRequestOf, type SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import { Unusable } from '../exit-code.ts';
import type { LocalRun } from './local-run.ts';

/** Builds a signal from the arguments that a test gave. Throws `Unusable`. */
export function testSignalOf(name: string, value: JsonText, options: object = {}): SignalContent {
  const given = Object.entries({ ...defined(options), workflow: 'local', signal: name });
  const parsed = parseSignal(
    new Map([...given.map(([key, each]) => [key, stringifyJson(each)] as const), ['value', value]]),
  );
  if (!parsed.ok) throw new Unusable(`the signal ${name} is invalid: ${parsed.error}`);
  return parsed.value;
}

/** Checks the answers before any task runs, so that a typo does not show only when its step is due. Throws `Unusable`. */
export function assertValidAnswers(spec: WorkflowSpec, answers: readonly SignalContent[]): void {
  if (answers.length === 0) return;
  const plan = planOf(normalise(spec));
  for (const answer of answers) {
    // Without a stored run, a signal that passes all other checks is refused as `NotStarted`.
    const { reply } = decideSignal(plan, undefined, localRequestOf(plan, answer), 0);
    if (!reply.ok && reply.refusal !== 'NotStarted') throw new Unusable(plainLine(reply.message));
  }
}

/** Sends a signal for exactly the item and pass that wait. */
export function answerSignal(
  run: LocalRun,
  { signal, item, pass }: WaitingFor,
  answer: Omit<SignalContent, 'signal'>,
): Promise<SignalReply> {
  return run.signal({ ...answer, signal, ...defined({ item, pass }) });
}

/** Resolves to whether a signal was accepted. */
export async function answerDueSignals(run: LocalRun, answers: readonly SignalContent[]): Promise<boolean> {
  let isAccepted = false;
  for (const awaited of answers.length === 0 ? [] : (run.status().waitingFor ?? [])) {
    const answer = answers.find(({ signal }) => signal === awaited.signal);
    const reply = answer && (await answerSignal(run, awaited, answer));
    isAccepted ||= reply?.ok === true && reply.outcome === 'Accepted';
  }
  return isAccepted;
}
