// The `kubectl arpeggio tasks` subcommand: lists the tasks of any client in tables, and dispatches `tasks show` and
// `tasks drop`. The data API supplies the data, from the queues and from the attempts that workers record.
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { attemptStates } from '#core/resources/queue-contents/task-attempt.ts';
import type { KubeObject } from '#io/kube/object.ts';
import { collectionPath } from '#io/kube/resource.ts';
import { Unusable } from '../../exit-code.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { scopeOf, withNamespaceColumn } from '../fleet/list-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { dropTasks } from './drop-tasks.ts';
import { describeSearchFailure } from './find-waiting.ts';
import { showTask } from './show-task.ts';
import { filterOptions, taskViews, type TaskView } from './task-views.ts';
import { finishRead, showRead } from '../show-read.ts';

type Item = ApiObject & KubeObject;

interface ItemList {
  readonly items: readonly Item[];
  readonly hasMore: boolean;
}

const defaultLimit = 50;

/** Runs `tasks list|waiting|failures|summary|workers|show|drop`. */
export async function showTasks(call: Invocation): Promise<number> {
  const [name = 'list', ...ids] = call.words;
  if (name === 'drop') {
    rejectUnsupportedOptions(call, name, ['task', 'queue']);
    return dropTasks(call, ids);
  }
  if (isSet(call, 'dryRun')) throw new Unusable('--dry-run is only for tasks drop');
  if (name !== 'show') return showView(call, name, ids[0]);
  rejectUnsupportedOptions(call, name, []);
  if (ids.length > 1) throw new Unusable(`expected one task id, but got ${ids.length}: ${ids.join(', ')}`);
  return showTask(call, ids[0]);
}

async function showView(call: Invocation, name: string, id: string | undefined): Promise<number> {
  const view = new Map<string, TaskView>(Object.entries(taskViews)).get(name);
  if (view === undefined)
    throw new Unusable(
      `unknown command "tasks ${name}"; use tasks list, waiting, failures, summary, workers, show ID or drop`,
    );
  if (id !== undefined)
    throw new Unusable(`tasks ${name} does not accept the argument ${id}; filter with --${view.options.join(', --')}`);
  rejectUnsupportedOptions(call, name, view.options);
  const { items, hasMore } = await readItems(call, view);
  const sorted = items.toSorted((one, other) => view.compare?.(one, other) ?? 0);
  const isAlsoWaiting = name === 'list' && shouldSearchQueues(call, items.length);
  const waiting = isAlsoWaiting ? await readWaiting(call) : undefined;
  const isTable = outputFormatOf(call) === undefined || outputFormatOf(call) === 'wide';
  if (items.length > 0 || waiting === undefined || !isTable) printItems(call, view, { items: sorted, hasMore });
  if (waiting !== undefined) printWaiting(call, waiting, { isTable, isAlone: items.length === 0 });
  return pluginExitCodes.Succeeded;
}

/**
 * Whether `tasks list` should search the queues too. A user who searches for a task by name or id does not know whether
 * it has started.
 */
function shouldSearchQueues(call: Invocation, recorded: number): boolean {
  const has = (option: string): boolean => textOption(call, option) !== undefined;
  return !['state', 'pod', 'pool', 'until'].some(has) && (has('search') || (has('task') && recorded === 0));
}

/** Lists the waiting tasks that match. Returns undefined if there are none, and a message if the search fails. */
async function readWaiting(call: Invocation): Promise<ItemList | string | undefined> {
  try {
    const listed = await readItems({ ...call, options: { ...call.options, since: undefined } }, taskViews.waiting);
    return listed.items.length === 0 ? undefined : listed;
  } catch (error) {
    return describeSearchFailure(error);
  }
}

function printWaiting(
  call: Invocation,
  waiting: ItemList | string,
  { isTable, isAlone }: Record<string, boolean>,
): void {
  const { terminal } = call;
  if (typeof waiting === 'string')
    terminal.err(`${isAlone === true ? 'no such tasks are recorded; ' : ''}${waiting}\n`);
  else if (isTable !== true) terminal.err('matching tasks are also waiting in a queue; tasks waiting lists them\n');
  else {
    terminal.out(`${isAlone === true ? '' : '\n'}Waiting:\n`);
    printItems(call, taskViews.waiting, waiting);
  }
}

function rejectUnsupportedOptions(call: Invocation, name: string, allowed: readonly string[]): void {
  const unsupported = [...Object.keys(filterOptions), 'limit'].find(
    (option) => textOption(call, option) !== undefined && !allowed.includes(option),
  );
  const known = allowed.length === 0 ? '' : `; it supports --${allowed.join(', --')}`;
  if (unsupported !== undefined) throw new Unusable(`tasks ${name} does not support --${unsupported}${known}`);
}

async function readItems(call: Invocation, view: TaskView): Promise<ItemList> {
  const { cluster, signal } = call;
  const maxItems = limitOf(call);
  const path = collectionPath(view.resource, isSet(call, 'allNamespaces') ? undefined : cluster.namespace);
  const fieldSelector = selectorOf(call);
  const items: Item[] = [];
  let next = '';
  do {
    const query = { fieldSelector, limit: maxItems - items.length, ...(next === '' ? {} : { continue: next }) };
    const text = await cluster.client.call({ method: 'GET', path, query, signal });
    const page = JSON.parse(text) as { readonly items: Item[]; readonly metadata: { readonly continue?: string } };
    items.push(...page.items);
    next = page.metadata.continue ?? '';
  } while (next !== '' && items.length < maxItems);
  return { items, hasMore: next !== '' };
}

function limitOf(call: Invocation): number {
  const text = textOption(call, 'limit') ?? String(defaultLimit);
  if (/^[1-9]\d{0,5}$/.test(text)) return Number(text);
  throw new Unusable(`--limit is ${text}; give a whole number, 1 to 999999`);
}

function selectorOf(call: Invocation): string {
  const parts = Object.entries(filterOptions).flatMap(([option, field]) => {
    const value = textOption(call, option);
    if (value === undefined) return [];
    return option === 'state'
      ? `state in (${value.split(',').map(stateOf).join(',')})`
      : `${field}=${escapeSelectorValue(value)}`;
  });
  return parts.join(',');
}

function stateOf(word: string): string {
  const state = attemptStates.find((each) => each.toLowerCase() === word.trim().toLowerCase());
  if (state !== undefined) return state;
  throw new Unusable(`--state is ${word}; give one or more of ${attemptStates.join(', ').toLowerCase()}`);
}

/** The records of tasks are always a selection, for their number and age, so a warning does not change the exit code. */
function printItems(call: Invocation, { resource, columns, itemsNoun, none }: TaskView, list: ItemList): void {
  const { items, hasMore } = list;
  const nowMs = Date.now();
  const shown = columns.map((column) => ({
    title: column.name.toUpperCase(),
    of: (item: Item) => column.cell(item, nowMs),
    isWide: column.priority === 1,
  }));
  showRead(call, finishRead(call, items), {
    printFormat: (fields) => printObjects(call, resource, { objects: items, ...fields }),
    columns: withNamespaceColumn(shown, isSet(call, 'allNamespaces')),
    none: none ?? `no such ${itemsNoun} are recorded ${scopeOf(call)}; only workers in WorkerPools record their tasks`,
    cuts: hasMore ? [`only the first ${items.length} are shown; increase --limit to see more`] : [],
  });
}
