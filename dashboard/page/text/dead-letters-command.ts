// Builds the `kubectl arpeggio dead` command that is equivalent to a bulk action on dead letters in the dashboard.
import type { DeadLetterFields } from '#core/resources/queue-contents/dead-letter.ts';
import { shellQuote } from '#core/reports/why/suggested-commands.ts';

type DeadLetterSummary = Pick<DeadLetterFields, 'queue' | 'task' | 'reason'> & {
  readonly metadata: { readonly name: string; readonly namespace: string };
};

const filterFields = ['queue', 'task', 'reason'] as const;

/**
 * The command that resends or drops the selected dead letters. It selects them by the queue, task and reason that they
 * have in common. If that would also match another of the `known` dead letters, it lists their names instead.
 */
export function deadLettersCommand(
  verb: 'send' | 'drop',
  selected: readonly DeadLetterSummary[],
  known: readonly DeadLetterSummary[] | undefined,
): string {
  return [...Map.groupBy(selected, ({ metadata }) => metadata.namespace)]
    .map(([namespace, inNamespace]) => {
      const all = known?.filter(({ metadata }) => metadata.namespace === namespace);
      return `kubectl arpeggio dead ${verb} -n ${namespace} ${selectionArguments(inNamespace, all)}`;
    })
    .join('; ');
}

function selectionArguments(
  selected: readonly DeadLetterSummary[],
  all: readonly DeadLetterSummary[] | undefined,
): string {
  const shared = filterFields.flatMap((key) => {
    const [value = '', ...others] = new Set(selected.map((letter) => letter[key]));
    return others.length === 0 ? [[key, value] as const] : [];
  });
  const matching = all?.filter((letter) => shared.every(([key, value]) => letter[key] === value));
  if (matching?.length !== selected.length) return selected.map(({ metadata }) => metadata.name).join(' ');
  return shared.map(([key, value]) => `--${key}=${shellQuote(value)}`).join(' ') || '--all';
}
