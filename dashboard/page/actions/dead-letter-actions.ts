// Lists dead letters through the data API, and defines the actions that resend or drop them, singly or in bulk.
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { asProblem, Problem } from '../connection/problem.ts';
import { dataPath, patch, request, readList, type ItemPage } from '../connection/request.ts';
import { formatCount } from '../text/counts.ts';
import { deadLettersCommand } from '../text/dead-letters-command.ts';
import type { Action } from './action.ts';
import { createBulkRunner, truncateList } from './bulk-actions.ts';

export type DeadLetterObject = DeadLetterFields & {
  readonly metadata: { readonly name: string; readonly namespace: string };
};

const errbacksNote = 'Its errbacks have run. If it succeeds now, what follows it runs too.';

function explainIfGone(error: unknown): never {
  if (asProblem(error).kind !== 'Missing') throw error;
  throw new Problem('Missing', 'This dead letter no longer exists. Somebody else may have just sent or dropped it.');
}

/** The actions that resend and drop one dead letter. */
export function deadLetterActions({
  metadata,
  queue,
  task,
  taskId,
  hasRunErrbacks,
}: DeadLetterObject): readonly [send: Action, drop: Action] {
  const { namespace, name } = metadata;
  const path = dataPath('deadletters', namespace, name);
  const subject = task === '' ? `the message ${name}` : `${task} ${taskId}`;
  const send = hasRunErrbacks === true ? 'force' : 'again';
  return [
    {
      label: 'Send again',
      ...(send === 'force' && { question: `Send ${subject} again?`, note: errbacksNote, isDangerous: true }),
      command: `kubectl label deadletter ${name} -n ${namespace} send=${send}`,
      run: async () => {
        await patch(path, { metadata: { labels: { send } } }).catch(explainIfGone);
        return `Sent ${subject} to ${namespace}/${queue} again.`;
      },
    },
    {
      label: 'Drop',
      question: `Drop 1 dead letter of ${namespace}/${queue}?`,
      note: `It is ${subject}. This cannot be undone.`,
      isDangerous: true,
      command: `kubectl delete deadletter ${name} -n ${namespace}`,
      run: async () => {
        await request(path, { method: 'DELETE' }).catch(explainIfGone);
        return `Dropped ${subject} from ${namespace}/${queue}.`;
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
  const byQueue = [...Map.groupBy(letters, ({ metadata, queue }) => `${metadata.namespace}/${queue}`)];
  const queues = byQueue.length === 1 ? (byQueue[0]?.[0] ?? '') : `${formatCount(byQueue.length)} queues`;
  const subject = `${count} dead letters of ${queues}`;
  const shares = truncateList(byQueue.map(([queue, { length }]) => `${formatCount(length)} of ${queue}`)).join(', ');
  const note = byQueue.length === 1 ? '' : `These are ${shares}. `;
  // Without the field a letter is not forced, so the data API refuses one whose errbacks have run.
  const unforced = letters.map((letter) => ({ ...letter, hasRunErrbacks: false }));
  const runnerFor = (which: 0 | 1, outcome: string) =>
    createBulkRunner(
      unforced.map((letter) => ({ name: letter.metadata.name, run: deadLetterActions(letter)[which].run })),
      outcome,
    );
  return [
    {
      label: `Send all ${count} again`,
      question: `Send ${subject} again?`,
      note: `${note}Their tasks run again.`,
      command: deadLettersCommand('send', letters, known),
      run: runnerFor(0, `Sent ${subject} again.`),
    },
    {
      label: `Drop all ${count}`,
      question: `Drop ${subject}?`,
      note: `${note}This cannot be undone.`,
      isDangerous: true,
      command: deadLettersCommand('drop', letters, known),
      run: runnerFor(1, `Dropped ${subject}.`),
    },
  ];
}

const PAGE_SIZE = 1_000;

/** Reads all dead letters of a namespace that match `fields`, oldest first. */
export async function readDeadLetters(
  namespace: string,
  fields: Readonly<Record<string, string | undefined>>,
  signal: AbortSignal,
): Promise<ItemPage<DeadLetterObject>> {
  const filters = Object.entries(fields).filter(([, value]) => value !== undefined);
  // A field selector cannot express every value, so the others are filtered in the browser.
  const selector = filters.filter(([, value = '']) => /^[\w.:-]+$/.test(value)).map((pair) => pair.join('='));
  const query = { limit: PAGE_SIZE, fieldSelector: selector.join(',') };
  const page = await readList<DeadLetterObject>(dataPath('deadletters', namespace), signal, query);
  // A list that changes while it is read can repeat an entry.
  const letters = new Map(page.items.map((letter) => [letter.metadata.name, letter]));
  const isMatch = (letter: DeadLetterObject) =>
    filters.every(([key, value]) => letter[key as keyof DeadLetterObject] === value);
  return { ...page, items: [...letters.values()].filter(isMatch) };
}
