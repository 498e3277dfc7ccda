// Builds the `kubectl arpeggio dead` command that is equivalent to a bulk action on dead letters in the dashboard.
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { shellWord } from '#core/why/commands.ts';

type Letter = Pick<DeadLetterFields, 'queue' | 'task' | 'reason'> & {
  readonly metadata: { readonly name: string; readonly namespace: string };
};

const options = ['queue', 'task', 'reason'] as const;

/**
 * The command that resends or drops the selected dead letters. It selects them by the queue, task and reason that they
 * have in common. If that would also match another of the `known` dead letters, it lists their names instead.
 */
export function lettersCommand(
  verb: 'send' | 'drop',
  chosen: readonly Letter[],
  known: readonly Letter[] | undefined,
): string {
  return [...Map.groupBy(chosen, ({ metadata }) => metadata.namespace)]
    .map(([namespace, own]) => {
      const all = known?.filter(({ metadata }) => metadata.namespace === namespace);
      return `kubectl arpeggio dead ${verb} -n ${namespace} ${choosing(own, all)}`;
    })
    .join('; ');
}

function choosing(chosen: readonly Letter[], all: readonly Letter[] | undefined): string {
  const shared = options.flatMap((key) => {
    const [value = '', ...others] = new Set(chosen.map((letter) => letter[key]));
    return others.length === 0 ? [[key, value] as const] : [];
  });
  const matching = all?.filter((letter) => shared.every(([key, value]) => letter[key] === value));
  if (matching?.length !== chosen.length) return chosen.map(({ metadata }) => metadata.name).join(' ');
  return shared.map(([key, value]) => `--${key}=${shellWord(value)}`).join(' ') || '--all';
}
