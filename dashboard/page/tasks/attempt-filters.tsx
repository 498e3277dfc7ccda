// The filter controls of the dashboard's Tasks page: state, task name, queue, pool, pod and time. Their values are
// stored in the URL's query.
import type { TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import type { Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-place.ts';
import { useCell } from '../connection/cell.ts';
import { lists } from '../connection/live.ts';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { useTaskList, type TaskAttempt } from './task-lists.ts';
import { sinceChoices } from './time-choices.ts';

type Choice = readonly [value: string, words: string];

const usualStates: readonly Choice[] = [
  ['', 'Recent'],
  ...['Running', 'Failed', 'Retried', 'Succeeded', 'Scheduled'].map((state) => [state, state] as const),
];
/** Repeated here, because importing the list from the schema's module would add zod to the browser bundle. */
const otherStates: readonly TaskAttemptState[] = [
  'Lost',
  'Revoked',
  'Rejected',
  'Requeued',
  'Ignored',
  'Replaced',
  'Merged',
  'Unknown',
];

interface AttemptFiltersProps {
  readonly place: Route;
  /** The listed attempts. They add pods that no longer exist to the options. */
  readonly attempts: readonly TaskAttempt[];
}

export function AttemptFilters({ place, attempts }: AttemptFiltersProps) {
  const { queues = [], workers = [], pools = [] } = useCell(lists);
  const { value: summaries } = useTaskList('tasksummaries', { selector: 'since=24h' });
  const { state = '' } = place.query;
  const names = (rows: readonly { readonly name: string }[]) => rows.map(({ name }) => name);
  const tasks = [...(summaries?.items ?? []), ...attempts].map(({ task }) => task).filter((task) => task !== '(other)');
  const pods = [...names(workers), ...attempts.flatMap(({ pod }) => pod ?? [])];
  const isUsual = usualStates.some(([usual]) => usual === state);
  return (
    <div className="filters">
      <ChoiceChips label="State" place={place} name="state" choices={usualStates} chosen={state} />
      <div className="selects">
        <Select
          place={place}
          name="state"
          label="More states"
          any="More states"
          choices={same(otherStates)}
          isIdle={isUsual}
        />
        <Select place={place} name="task" label="Task" any="Any task" choices={same(tasks)} />
        <Select place={place} name="queue" label="Queue" any="Any queue" choices={same(names(queues))} />
        <Select place={place} name="pool" label="Pool" any="Any pool" choices={same(names(pools))} />
        <Select place={place} name="pod" label="Pod" any="Any pod" choices={same(pods)} />
        <Select place={place} name="since" label="Time" any="Any time" choices={sinceChoices('10m', '1h', '24h')} />
      </div>
    </div>
  );
}

function same(values: readonly string[]): readonly Choice[] {
  return [...new Set(values)].toSorted().map((value) => [value, value]);
}

interface SelectProps {
  readonly place: Route;
  /** The name of the query parameter. */
  readonly name: string;
  readonly label: string;
  /** The label of the option that applies no filter. */
  readonly any: string;
  readonly choices: readonly Choice[];
  /** Shows no selection, because another control displays the current value. */
  readonly isIdle?: boolean;
}

function Select({ place, name, label, any, choices, isIdle = false }: SelectProps) {
  const chosen = isIdle ? '' : (place.query[name] ?? '');
  const isOffered = chosen === '' || choices.some(([value]) => value === chosen);
  return (
    <select
      aria-label={label}
      className={chosen === '' ? undefined : 'chosen'}
      value={chosen}
      onChange={(event) => replaceQuery(place, { [name]: event.target.value })}
    >
      {[['', any], ...(isOffered ? [] : same([chosen])), ...choices].map(([value, words]) => (
        <option key={value} value={value}>
          {words}
        </option>
      ))}
    </select>
  );
}
