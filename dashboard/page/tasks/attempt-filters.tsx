// The filter controls of the dashboard's Tasks page: state, task name, queue, pool, pod and time. Their values are
// stored in the URL's query.
import type { TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import type { Route } from '../address/routes.ts';
import { replaceQuery } from '../address/use-route.ts';
import { useObservable } from '../connection/observable.ts';
import { lists } from '../connection/live-lists.ts';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { useTaskList, type TaskAttempt } from './task-lists.ts';
import { timeRangeChoices } from './time-ranges.ts';

type Choice = readonly [value: string, words: string];

const commonStates: readonly Choice[] = [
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
  readonly route: Route;
  /** The listed attempts. They add pods that no longer exist to the options. */
  readonly attempts: readonly TaskAttempt[];
}

export function AttemptFilters({ route, attempts }: AttemptFiltersProps) {
  const { queues = [], workers = [], pools = [] } = useObservable(lists);
  const { value: summaries } = useTaskList('tasksummaries', { selector: 'since=24h' });
  const { state = '' } = route.query;
  const names = (rows: readonly { readonly name: string }[]) => rows.map(({ name }) => name);
  const tasks = [...(summaries?.items ?? []), ...attempts].map(({ task }) => task).filter((task) => task !== '(other)');
  const pods = [...names(workers), ...attempts.flatMap(({ pod }) => pod ?? [])];
  const isCommon = commonStates.some(([common]) => common === state);
  return (
    <div className="filters">
      <ChoiceChips label="State" route={route} name="state" choices={commonStates} chosen={state} />
      <div className="selects">
        <Select
          route={route}
          name="state"
          label="More states"
          any="More states"
          choices={toChoices(otherStates)}
          isIdle={isCommon}
        />
        <Select route={route} name="task" label="Task" any="Any task" choices={toChoices(tasks)} />
        <Select route={route} name="queue" label="Queue" any="Any queue" choices={toChoices(names(queues))} />
        <Select route={route} name="pool" label="Pool" any="Any pool" choices={toChoices(names(pools))} />
        <Select route={route} name="pod" label="Pod" any="Any pod" choices={toChoices(pods)} />
        <Select route={route} name="since" label="Time" any="Any time" choices={timeRangeChoices('10m', '1h', '24h')} />
      </div>
    </div>
  );
}

function toChoices(values: readonly string[]): readonly Choice[] {
  return [...new Set(values)].toSorted().map((value) => [value, value]);
}

interface SelectProps {
  readonly route: Route;
  /** The name of the query parameter. */
  readonly name: string;
  readonly label: string;
  /** The label of the option that applies no filter. */
  readonly any: string;
  readonly choices: readonly Choice[];
  /** Shows no selection, because another control displays the current value. */
  readonly isIdle?: boolean;
}

function Select({ route, name, label, any, choices, isIdle = false }: SelectProps) {
  const selected = isIdle ? '' : (route.query[name] ?? '');
  const isOffered = selected === '' || choices.some(([value]) => value === selected);
  return (
    <select
      aria-label={label}
      className={selected === '' ? undefined : 'chosen'}
      value={selected}
      onChange={(event) => replaceQuery(route, { [name]: event.target.value })}
    >
      {[['', any], ...(isOffered ? [] : toChoices([selected])), ...choices].map(([value, text]) => (
        <option key={value} value={value}>
          {text}
        </option>
      ))}
    </select>
  );
}
