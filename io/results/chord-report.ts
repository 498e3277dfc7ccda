// Celery's `on_chord_part_return` for Arpeggio's workers: reports that a member of a native chord has finished, and
// builds the body's message or failure if it was the last one.
import { arrayOf, elements, entries } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import { celeryException, exceptionRepr } from '#core/celery/results/exception.ts';
import { decodeString } from '#core/celery/signature.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { RaisedError } from '#core/tasks/execution/outcome.ts';
import { noEffects, type ChordPart, type TaskEffects } from '#core/tasks/execution/settle.ts';
import { settleChord } from '#core/tasks/execution/settle-chord.ts';
import type { SettleContext } from '#core/tasks/execution/settle-context.ts';
import type { ChordCounter } from './chord-counter.ts';

export interface ChordCompletion {
  readonly leavings: TaskEffects;
  /** Call this after `leavings`, the resulting messages and results, have been published. */
  readonly finish: () => Promise<void>;
}

/** The last member gets the chord's body to publish, or the body's failure if any member failed. */
export async function reportChordPart(
  message: TaskMessage,
  part: ChordPart,
  { ports, context }: { readonly ports: { readonly chords: ChordCounter }; readonly context: SettleContext },
): Promise<ChordCompletion> {
  const { groupId, taskId, index } = part;
  const entry = `[1, ${JSON.stringify(taskId)}, ${JSON.stringify(part.status)}, ${part.resultText}]`;
  const token = await ports.chords.report({ groupId, taskId, index, entry }, { takesOver: true });
  if (token === undefined) return { leavings: noEffects, finish: () => Promise.resolve() };
  const reports = await ports.chords.entries(groupId, token);
  const failed = reports.map(failureOf).find((each) => each !== undefined);
  const nesting = failed === undefined ? await ports.chords.nesting(groupId) : undefined;
  const listText = nestedResults(nesting, reports) ?? arrayOf(reports.map(resultIn));
  const leavings = settleChord(message, part, failed === undefined ? { listText } : { error: failed }, context);
  return { leavings, finish: () => ports.chords.finish(groupId, token) };
}

function resultIn(report: string): JsonText {
  return elements(report)?.[3] ?? nullText;
}

/** The results, nested as Celery's result tuple says. Undefined if one of them is missing. */
function nestedResults(tuple: string | undefined, reports: readonly string[]): JsonText | undefined {
  if (tuple === undefined) return undefined;
  const byId = new Map(reports.map((report) => [elements(report)?.[1], resultIn(report)]));
  const resultOf = (part: string): JsonText | undefined => {
    const [ids = '', members = nullText] = elements(part) ?? [];
    if (members === nullText) return byId.get(elements(ids)?.[0]);
    const results = elements(members)?.map(resultOf);
    return results === undefined || results.includes(undefined) ? undefined : arrayOf(results as JsonText[]);
  };
  return resultOf(tuple);
}

function failureOf(report: string): RaisedError | undefined {
  const [, id, status, result] = elements(report) ?? [];
  if (status !== '"FAILURE"' && status !== '"REVOKED"') return undefined;
  const fields = entries(result ?? '');
  const exception = {
    type: decodeString(fields?.get('exc_type')) ?? 'Exception',
    messageText: fields?.get('exc_message') ?? ('[]' as JsonText),
    module: '',
  };
  const text = `Dependency ${String(parsePythonJson(id ?? 'null'))} raised ${exceptionRepr(exception)}`;
  return { exception: celeryException('ChordError', text), traceback: null };
}
