// Handles large values in a simulated worker: it resolves arguments that are passed by reference, and puts large
// results into the value store.
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { shouldUseValueStore, joinHeader, joinOf } from '#core/celery/values/join-header.ts';
import { referenceArgumentsHeader, markKey, referenceText } from '#core/celery/values/large-value.ts';
import { resolveReferences } from '#core/celery/values/list-parts.ts';
import { keyHeader, type TaskMessage } from '#core/celery/task-message.ts';
import { missingResultsMessage } from '#core/connection/value-store-errors.ts';
import type { StoredOutcome } from './run-message.ts';
import type { WorkerContext } from './worker-context.ts';

type ValueStores = Pick<WorkerContext<unknown>, 'results' | 'values'>;

/**
 * Runs a task with the lists to which its message refers. Puts its result into the value store if the list that it
 * joins is too long.
 */
export function runWithLargeValues(
  stores: ValueStores,
  message: TaskMessage,
  run: (message: TaskMessage) => StoredOutcome,
): StoredOutcome | Promise<StoredOutcome> {
  if (!message.headers.has(referenceArgumentsHeader) && !message.headers.has(joinHeader)) return run(message);
  return resolveArguments(stores, message).then((resolved) =>
    resolved === undefined ? valueUnavailable(message.id) : offloadResult(stores, message, run(resolved)),
  );
}

class Gone extends Error {}

/** Returns the message with its references resolved, or undefined if Redis has lost results of a list. */
async function resolveArguments(
  { results, values }: ValueStores,
  message: TaskMessage,
): Promise<TaskMessage | undefined> {
  const [mark = ''] = JSON.parse(message.headers.get(referenceArgumentsHeader) ?? '[]') as readonly string[];
  const kept = async (fields: readonly string[]): Promise<readonly JsonText[]> => {
    const texts = (await results.data.joins.readRetained(runOf(message), fields)).filter((text) => text !== undefined);
    if (texts.length < fields.length) throw new Gone();
    return texts;
  };
  const resolve = (text: JsonText): Promise<JsonText> =>
    resolveReferences(text.replaceAll(`{"${markKey}":"${mark}",`, '{\t') as JsonText, { kept, stored: values.stored });
  try {
    return { ...message, argsText: await resolve(message.argsText), kwargsText: await resolve(message.kwargsText) };
  } catch (error) {
    if (error instanceof Gone) return undefined;
    throw error;
  }
}

function valueUnavailable(id: string): StoredOutcome {
  const text = JSON.stringify({
    exc_type: 'ValueUnavailable',
    exc_message: [missingResultsMessage],
    exc_module: 'arpeggio',
  });
  return { id, status: 'FAILURE', text };
}

async function offloadResult(
  { results, values }: ValueStores,
  message: TaskMessage,
  performed: StoredOutcome,
): Promise<StoredOutcome> {
  const { status, text } = performed;
  const join = status === 'SUCCESS' ? joinOf(message.headers.get(joinHeader)) : undefined;
  if (join === undefined) return performed;
  const count = (): Promise<number> => results.data.joins.count(runOf(message), join.key, keyOf(message), text.length);
  if (!(await shouldUseValueStore(join, text.length, count))) return performed;
  const items = join.isList ? elements(text)?.length : undefined;
  const reference = referenceText({ url: values.put(text as JsonText), bytes: text.length, items });
  return { ...performed, text: reference, isReference: true };
}

function keyOf({ headers }: TaskMessage): string {
  return JSON.parse(headers.get(keyHeader) ?? '""') as string;
}

function runOf(message: TaskMessage): string {
  return keyOf(message).split('/')[0] ?? '';
}
