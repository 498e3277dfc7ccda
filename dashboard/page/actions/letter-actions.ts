// Lists dead letters through the data API, and defines the actions that resend or drop them, singly or in bulk.
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { dataPath, patch, readPage, request } from '../connection/request.ts';
import { lettersCommand } from '../text/letters-command.ts';
import type { Action } from './action.ts';
import { runningAll } from './for-many.ts';

export type Letter = DeadLetterFields & { readonly metadata: { readonly name: string; readonly namespace: string } };

/** The actions that resend and drop one dead letter. */
export function letterActions({ namespace, name }: Letter['metadata']): readonly [send: Action, drop: Action] {
  const path = dataPath('deadletters', namespace, name);
  return [
    {
      label: 'Send again',
      command: `kubectl label deadletter ${name} -n ${namespace} send=again`,
      run: () => patch(path, { metadata: { labels: { send: 'again' } } }),
    },
    {
      label: 'Drop',
      question: 'Drop this message? It cannot be had back.',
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
export function allLettersActions(
  letters: readonly Letter[],
  known: readonly Letter[] | undefined,
): readonly [send: Action, drop: Action] {
  const count = letters.length.toLocaleString('en');
  const running = (which: 0 | 1) =>
    runningAll(letters.map(({ metadata }) => ({ name: metadata.name, run: letterActions(metadata)[which].run })));
  return [
    {
      label: `Send all ${count} again`,
      question: `Send ${count} messages again?`,
      command: lettersCommand('send', letters, known),
      run: running(0),
    },
    {
      label: `Drop all ${count}`,
      question: `Drop ${count} messages? They cannot be had back.`,
      isDangerous: true,
      command: lettersCommand('drop', letters, known),
      run: running(1),
    },
  ];
}

const PAGE = 1_000;

/** Reads all dead letters of a namespace that match `fields`, oldest first. */
export async function readLetters(
  namespace: string,
  fields: Readonly<Record<string, string | undefined>>,
  signal: AbortSignal,
): Promise<readonly Letter[]> {
  const wanted = Object.entries(fields).filter(([, value]) => value !== undefined);
  // A field selector cannot express every value, so the others are filtered in the browser.
  const selector = wanted.filter(([, value = '']) => /^[\w.:-]+$/.test(value)).map((pair) => pair.join('='));
  const query = new URLSearchParams({ limit: String(PAGE), fieldSelector: selector.join(',') });
  const letters = new Map<string, Letter>();
  for (let next: string | undefined; next !== '';) {
    const page = await readPage<Letter>(`${dataPath('deadletters', namespace)}?${query.toString()}`, signal);
    for (const letter of page.items) letters.set(letter.metadata.name, letter);
    next = page.next;
    query.set('continue', next);
  }
  return [...letters.values()].filter((letter) =>
    wanted.every(([key, value]) => letter[key as keyof Letter] === value),
  );
}
