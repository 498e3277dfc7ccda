// Serves the MapResult resource of the data API: the items of a map beside their results, as one table. It is built on
// request from the run's state and from Celery's result backend.
import { chunksOf } from '#core/base/chunks.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { TaskStep } from '#core/runs/canvas/plan.ts';
import { toRunStateText } from '#core/celery/values/large-value.ts';
import { decodeResultMeta } from '#core/celery/results/result-meta.ts';
import { findMemberStep, memberStepsOf, rowsOfMember, withUnreachedItems } from '#core/reports/map-members.ts';
import { buildValueTable, type ComparedValues } from '#core/reports/value-table.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { findTasks } from '#core/queues/contents/find-tasks.ts';
import type { Column } from '#core/queues/contents/table.ts';
import { parseWorkflowTaskName, taskPathName } from '#core/queues/contents/workflow-task-name.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import { mapResultSchema, type MapResultFields } from '#core/resources/queue-contents/map-result.ts';
import { pluralize } from '#core/reports/why/why.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { displayState, taskStatusFieldsOf, type TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
import { readStoredResults } from '#io/results/redis/browse-results.ts';
import { readTexts } from '#io/runs/redis/read-slots.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { MapItemReader, type ReadTexts } from './map-items.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { OpenRun, RunGateway } from './run-gateway.ts';
import type { ObjectRef, ServedResource } from './served-resource.ts';

type MapResult = ApiObject<'MapResult'> & MapResultFields;

const MAX_ROWS = 20_000;
const MAX_STEPS = 100;
const MAX_ITEM_CHARACTERS = 16 * 1024;
/** The bytes that one table reads of all its results together. Each result gets an equal share, up to a limit. */
const ALL_RESULTS_BYTES = 64 * 2 ** 20;
const RESULT_BYTES = 2 ** 20;
const READ_BATCH_SIZE = 1_000;

const columns: readonly Column<MapResult>[] = [
  { name: 'Step', description: 'The step whose results are shown.', cell: ({ step }) => step.title },
  { name: 'Rows', type: 'integer', description: 'The number of items.', cell: ({ rows }) => rows.length },
  { name: 'Columns', description: 'The fields.', cell: (table) => table.columns.map(({ name }) => name).join(',') },
];

export class MapResults implements ServedResource<MapResult> {
  readonly kind = 'MapResult';
  readonly plural = 'mapresults';
  readonly singular = 'mapresult';
  readonly shortNames = [];
  readonly verbs = ['get'] as const;
  readonly schema = toOpenApiSchema(mapResultSchema);
  readonly columns = columns;
  readonly #gateway: Pick<QueueGateway, 'mayShow'>;
  readonly #runs: Pick<RunGateway, 'open'>;

  constructor(gateway: Pick<QueueGateway, 'mayShow'>, runs: Pick<RunGateway, 'open'>) {
    this.#gateway = gateway;
    this.#runs = runs;
  }

  /** Not supported, because a list would read every result of every run. */
  list(): Promise<never> {
    return Promise.reject(new ApiFailure('MethodNotAllowed', 'mapresults cannot be listed; give the name of a run'));
  }

  async get({ namespace, name }: ObjectRef): Promise<MapResult | undefined> {
    const { workflow, path: wanted } = parseWorkflowTaskName(name);
    if (!(await this.#gateway.mayShow(namespace))) return undefined;
    const opened = await this.#runs.open({ namespace, name: workflow });
    if (opened === undefined) return undefined;
    if (!opened.ok) throw new ApiFailure('NotFound', opened.error, { missing: 'NoMap' });
    const { identity, view } = opened.value.run;
    const steps = memberStepsOf(view.plan).slice(0, MAX_STEPS).map(describeStep);
    const step = findMemberStep(view.plan, wanted);
    if (step === undefined) throw new ApiFailure('NotFound', noSuchMap(workflow, wanted, steps), { missing: 'NoMap' });
    const { rows, gaps } = await readRows(opened.value, step);
    return {
      apiVersion: dataApiGroupVersion,
      kind: 'MapResult',
      metadata: { name, namespace, uid: identity.uid, creationTimestamp: null, labels: {} },
      step: describeStep(step),
      steps,
      ...buildValueTable(rows, 'item'),
      gaps,
    };
  }
}

function describeStep(step: TaskStep): MapResultFields['step'] {
  return { id: taskPathName(step, []), title: step.name ?? step.task };
}

function noSuchMap(workflow: string, wanted: string, steps: MapResultFields['steps']): string {
  if (steps.length === 0) return `${workflow} has no map, so it has no items to compare`;
  const titles = [...new Set(steps.map(({ title }) => title))].slice(0, 10);
  return `${workflow} has no step ${wanted} within a map; those steps are ${titles.join(', ')}`;
}

async function readRows(open: OpenRun, step: TaskStep): Promise<{ rows: ComparedValues[]; gaps: string[] }> {
  const { run } = open;
  const { tasks } = findTasks(run, searchFor({ key: 'path', operator: 'In', values: [step.path] }, MAX_ROWS + 1));
  const results = await readResults(open, tasks);
  const items = new MapItemReader(run.view, itemSourcesOf(open));
  const rows: ComparedValues[] = [];
  const { evaluation, state: stored } = run.view;
  for (const task of withUnreachedItems(run.view, step, tasks, MAX_ROWS)) {
    if (rows.length > MAX_ROWS) break;
    const state = displayState(evaluation.states[task.at] ?? 'Waiting', slotStateAt(stored.slots, task.at));
    const member = { state, items: await items.of(task, MAX_ITEM_CHARACTERS), result: results.get(task.at) };
    for (const row of rowsOfMember(run.view, task, member)) rows.push(row);
  }
  return { rows: rows.slice(0, MAX_ROWS), gaps: gapsOf(rows) };
}

function searchFor(requirement: Parameters<typeof findTasks>[1]['wanted'][number], limit: number) {
  return { wanted: [requirement], failedFirst: false, limit, after: undefined };
}

function gapsOf(rows: readonly ComparedValues[]): string[] {
  const noResult = rows.filter(({ state, result }) => state === 'Succeeded' && result === undefined).length;
  const noItem = rows.filter(({ input }) => input === undefined).length;
  const why = 'expired or too large';
  return [
    ...(rows.length > MAX_ROWS ? [`Only the first ${MAX_ROWS.toLocaleString('en')} items are shown and sorted.`] : []),
    ...(noResult > 0 ? [`The result is not shown for ${pluralize(noResult, 'item')}, because it is ${why}.`] : []),
    ...(noItem > 0 ? [`The value is not shown for ${pluralize(noItem, 'item')}, because it is ${why}.`] : []),
  ];
}

/** Reads the results of the tasks that have succeeded, by state slot, in the form in which a run retains them. */
async function readResults(
  { run, location }: OpenRun,
  tasks: readonly TaskSlot[],
  maxBytes = Math.min(RESULT_BYTES, Math.floor(ALL_RESULTS_BYTES / tasks.length)),
): Promise<ReadonlyMap<number, JsonText>> {
  const slots = new Map(
    tasks.flatMap((task) => {
      const { state, taskId } = taskStatusFieldsOf(run.identity, run.view, task);
      return state === 'Succeeded' && taskId !== undefined ? [[taskId, task.at] as const] : [];
    }),
  );
  const results = new Map<number, JsonText>();
  if (location === undefined) return results;
  for (const ids of chunksOf([...slots.keys()], READ_BATCH_SIZE))
    for (const { id, text, isWhole } of await readStoredResults(location, ids, maxBytes)) {
      const decoded = isWhole ? decodeResultMeta(text) : undefined;
      if (decoded?.ok !== true || decoded.value.status !== 'SUCCESS') continue;
      const { resultText, isReference } = decoded.value;
      results.set(slots.get(id) ?? -1, toRunStateText(resultText, isReference));
    }
  return results;
}

/** A run frees the list of a map when it needs it no longer. The result backend then still has it. */
function itemSourcesOf(open: OpenRun): ReadTexts {
  const { run, location } = open;
  let succeeded: ReadonlyMap<number, TaskSlot> | undefined;
  return async (slots) => {
    const retained = location && (await readTexts(location, run.view.state.maps, slots));
    const freed = slots.filter((slot) => retained?.has(slot) !== true);
    if (freed.length === 0) return retained ?? new Map();
    const search = searchFor({ key: 'state', operator: 'In', values: ['Succeeded'] }, Infinity);
    succeeded ??= new Map(findTasks(run, search).tasks.map((task) => [task.at, task]));
    const tasks = freed.flatMap((slot) => succeeded?.get(slot) ?? []);
    return new Map([...(retained ?? []), ...(await readResults(open, tasks, Math.floor(ALL_RESULTS_BYTES / 8)))]);
  };
}
