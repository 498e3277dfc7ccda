// Lists dead letters through the data API, and defines the actions that resend or drop them, singly or in bulk.
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { dataPath, patch, readPage, request } from '../connection/request.ts';
import { deadLettersCommand } from '../text/dead-letters-command.ts';
import type { Action } from './action.ts';
import { createBulkRunner } from './bulk-actions.ts';

export type DeadLetterObject = DeadLetterFields & {
  readonly metadata: { readonly name: string; readonly namespace: string };
};

/** The actions that resend and drop one dead letter. */
export function deadLetterActions({
  namespace,
  name,
}: DeadLetterObject['metadata']): readonly [send: Action, drop: Action] {
  const path = dataPath('deadletters', namespace, name);
  return [
    {
      label: 'Send again',
      command: `kubectl label deadletter ${name} -n ${namespace} send=again`,
      run: () => patch(path, { metadata: { labels: { send: 'again' } } }),
    },
    {
      label: 'Drop',
      question: 'Drop this message? This cannot be undone.',
      isDangerous: true,
      command: `kubectl delete deadletter ${name} -n ${namespace}`,
      run: async () => {
        await request(path, { method: 'DELETE' });
      },
    },
  ];
}

/**
 * The actions that resend and drop all of `letters`. `known` is the complete list for their namespace or task name, if
 * it was loaded, which can shorten the equivalent shell command.
 */
export function bulkDeadLetterActions(
  letters: readonly DeadLetterObject[],
  known: readonly DeadLetterObject[] | undefined,
): readonly [send: Action, drop: Action] {
  const count = letters.length.toLocaleString('en');
  const runnerFor = (which: 0 | 1) =>
    createBulkRunner(
      letters.map(({ metadata }) => ({ name: metadata.name, run: deadLetterActions(metadata)[which].run })),
    );
  return [
    {
      label: `Send all ${count} again`,
      question: `Send ${count} messages again?`,
      command: deadLettersCommand('send', letters, known),
      run: runnerFor(0),
    },
    {
      label: `Drop all ${count}`,
      question: `Drop ${count} messages? This cannot be undone.`,
      isDangerous: true,
      command: deadLettersCommand('drop', letters, known),
      run: runnerFor(1),
    },
  ];
}

const PAGE_SIZE = 1_000;

/** Reads all dead letters of a namespace that match `fields`, oldest first. */
export async function readDeadLetters(
  namespace: string,
  fields: Readonly<Record<string, string | undefined>>,
  signal: AbortSignal,
): Promise<readonly DeadLetterObject[]> {
  const filters = Object.entries(fields).filter(([, value]) => value !== undefined);
  // A field selector cannot express every value, so the others are filtered in the browser.
  const selector = filters.filter(([, value = '']) => /^[\w.:-]+$/.test(value)).map((pair) => pair.join('='));
  const query = new URLSearchParams({ limit: String(PAGE_SIZE), fieldSelector: selector.join(',') });
  const letters = new Map<string, DeadLetterObject>();
  for (let next: string | undefined; next !== '';) {
    const page = await readPage<DeadLetterObject>(`${dataPath('deadletters', namespace)}?${query.toString()}`, signal);
    for (const letter of page.items) letters.set(letter.metadata.name, letter);
    next = page.next;
    query.set('continue', next);
  }
  return [...letters.values()].filter((letter) =>
    filters.every(([key, value]) => letter[key as keyof DeadLetterObject] === value),
  );
}
