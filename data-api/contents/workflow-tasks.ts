// Serves the WorkflowTask resource of the data API (`kubectl get workflowtasks`): one object for each task of a run,
// built on request from the run's state in Redis, and paginated across runs.
import { chunksOf } from '#core/base/chunks.ts';
import { findTasks, type TaskCursor } from '#core/queues/contents/find-tasks.ts';
import type { Requirement } from '#core/queues/contents/selector.ts';
import { workflowTaskColumns, type WorkflowTask } from '#core/queues/contents/show-workflow-task.ts';
import { parseWorkflowTaskName, taskPathName } from '#core/queues/contents/workflow-task-name.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { workflowTaskSchema } from '#core/resources/queue-contents/workflow-task.ts';
import { memberOf } from '#core/runs/workflow/state/map-instance.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { TaskSlot } from '#core/runs/workflow/status/step-rows.ts';
import { ApiFailure, type FailureReason } from '../serving/api-failure.ts';
import { decodeToken, encodeToken, invalidToken } from '../serving/continue-token.ts';
import type { ListedWorkflows } from './listed-workflows.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { OpenRun, RunGateway } from './run-gateway.ts';
import type { ObjectRef, Page, Selection, ServedResource } from './served-resource.ts';
import { TaskDetailsLoader, type WithStarts } from './task-details.ts';

/** The maximum page size, which also applies to requests without a limit. */
const MAX_PAGE_SIZE = 10_000;

/** A page ends after this time even if it is not full, because the API server waits only a minute for a response. */
const PAGE_TIMEOUT_MS = 15_000;

/** The number of runs that are opened concurrently. */
const OPEN_CONCURRENCY = 8;

/** The cursor after the last task of a Workflow. */
const endOfRun: TaskCursor = { pass: 2, step: 0, member: 0 };

const liveStates: ReadonlySet<string> = new Set(['Waiting', 'Scheduled', 'Held', 'Queued', 'Running', 'Retrying']);

const fields = ['workflow', 'state', 'task', 'member', 'pass', 'path', 'name', 'metadata.name', 'metadata.namespace'];

export interface WorkflowTasksOptions {
  readonly gateway: Pick<QueueGateway, 'list' | 'mayShow'>;
  readonly runs: Pick<RunGateway, 'open'>;
  readonly workflows: Pick<ListedWorkflows, 'inNamespace'>;
  /** Adds start times from the recorded attempts. Default: adds nothing. */
  readonly withStarts?: WithStarts;
}

/** Lists and gets the tasks of runs. */
export class WorkflowTasks implements ServedResource<WorkflowTask> {
  readonly kind = 'WorkflowTask';
  readonly plural = 'workflowtasks';
  readonly singular = 'workflowtask';
  readonly shortNames = ['wt'];
  readonly verbs = ['get', 'list'] as const;
  readonly schema = toOpenApiSchema(workflowTaskSchema);
  readonly columns = workflowTaskColumns;
  readonly #options: WorkflowTasksOptions;

  constructor(options: WorkflowTasksOptions) {
    this.#options = options;
  }

  async list(selection: Selection): Promise<Page<WorkflowTask>> {
    const requested = workflowTaskSelectionOf(selection);
    const items: WorkflowTask[] = [];
    const warnings: string[] = [];
    const pageSize = Math.min(selection.limit ?? MAX_PAGE_SIZE, MAX_PAGE_SIZE);
    const endsAtMs = performance.now() + PAGE_TIMEOUT_MS;
    const details = new TaskDetailsLoader(this.#options);
    for await (const { ref, run } of this.#openAll(
      await this.#workflowsOf(selection, requested, warnings),
      requested,
      warnings,
    )) {
      const after = isSame(ref, requested.after) ? requested.after : undefined;
      const { tasks, last } = findTasks(run.run, { ...requested, limit: pageSize - items.length, after });
      if (tasks.length > 0) items.push(...(await details.showAll(run, tasks)));
      const end = last ?? (performance.now() > endsAtMs ? endOfRun : undefined);
      if (end === undefined) continue;
      return { items, warnings: truncateWarnings(warnings), next: encodeTaskCursor({ ...end, ...ref }) };
    }
    return { items, warnings: truncateWarnings(warnings) };
  }

  async get({ namespace, name }: ObjectRef): Promise<WorkflowTask | undefined> {
    const { workflow, path } = parseWorkflowTaskName(name);
    if (!(await this.#options.gateway.mayShow(namespace))) return undefined;
    const opened = await this.#options.runs.open({ namespace, name: workflow });
    if (opened === undefined) return undefined;
    if (!opened.ok) throw new ApiFailure('NotFound', opened.error);
    const task = taskAt(opened.value, path);
    return task && new TaskDetailsLoader(this.#options).showOne(opened.value, task);
  }

  /** Opens runs in concurrent batches. Adds a warning for each run that cannot be shown. */
  async *#openAll(
    refs: readonly ObjectRef[],
    { workflows, after }: WorkflowTaskSelection,
    warnings: string[],
  ): AsyncGenerator<{ readonly ref: ObjectRef; readonly run: OpenRun }> {
    const freshness = workflows === undefined ? 'Soon' : 'Now';
    const skip = (ref: ObjectRef, reason: FailureReason, why: string): void => {
      // Fails, because the caller has only some of this run's tasks and would take them for all.
      if (isSame(ref, after) && after?.pass !== endOfRun.pass)
        throw new ApiFailure(reason, `the list cannot be continued: ${why}`);
      warnings.push(why);
    };
    for (const part of chunksOf(refs, OPEN_CONCURRENCY)) {
      const opening = part.map(async (ref) => {
        return { ref, opened: await this.#options.runs.open(ref, isSame(ref, after) ? 'Same' : freshness) };
      });
      for (const { ref, opened } of await Promise.all(opening)) {
        if (opened?.ok === true) yield { ref, run: opened.value };
        else if (opened !== undefined) skip(ref, 'ServiceUnavailable', opened.error);
        // A Workflow that was deleted while its namespace was being listed needs no warning.
        else if (workflows !== undefined) skip(ref, 'NotFound', `there is no Workflow ${ref.name}`);
      }
    }
  }

  /** Returns the Workflows to list, starting with the one in which the last page ended. */
  async #workflowsOf(
    { namespace }: Selection,
    requested: WorkflowTaskSelection,
    warnings: string[],
  ): Promise<readonly ObjectRef[]> {
    const { gateway } = this.#options;
    const queues = namespace === undefined ? await gateway.list(undefined) : [];
    const namespaces =
      namespace === undefined ? new Set(queues.map(({ metadata }) => metadata.namespace)) : [namespace];
    const refs: ObjectRef[] = [];
    for (const home of [...namespaces].sort()) {
      const { after } = requested;
      if ((after !== undefined && home < after.namespace) || !(await gateway.mayShow(home))) continue;
      const first = home === after?.namespace ? after.name : '';
      const names = (await this.#namesIn(home, requested, warnings)).filter((name) => name >= first);
      refs.push(...names.map((name) => ({ namespace: home, name })));
    }
    return refs;
  }

  async #namesIn(
    namespace: string,
    { workflows, isLive }: WorkflowTaskSelection,
    warnings: string[],
  ): Promise<readonly string[]> {
    if (workflows !== undefined) return [...workflows].sort();
    const listed = await this.#options.workflows.inNamespace(namespace);
    if (listed.others > 0)
      warnings.push(
        `${listed.others} older unfinished runs in namespace ${namespace} are not shown; select one with -l ` +
          'workflow=NAME',
      );
    return listed.workflows.filter(({ hasEnded }) => !isLive || !hasEnded).map(({ name }) => name);
  }
}

function isSame({ namespace, name }: ObjectRef, after: WorkflowTaskCursor | undefined): boolean {
  return after?.namespace === namespace && after.name === name;
}

/** Truncates the warnings, because a namespace may have thousands of Workflows whose tasks Redis no longer has. */
function truncateWarnings(warnings: readonly string[]): readonly string[] {
  const more = warnings.length - 3;
  return more <= 0 ? warnings : [...warnings.slice(0, 3), `the tasks of ${more} more Workflows cannot be shown`];
}

/** Finds a task by the path in its name. Returns undefined if there is none. */
function taskAt({ run: { view } }: OpenRun, pathName: string): TaskSlot | undefined {
  const { plan, state } = view;
  const positions = pathName.split('.').flatMap((word) => (/^\d+$/.test(word) ? [Number(word)] : []));
  for (const step of plan.steps) {
    if (step.kind !== 'Task' || taskPathName(step, positions) !== pathName) continue;
    const member = memberOf(plan, state.maps, step.index, positions);
    return member === undefined ? undefined : { step, member, at: slotOf(plan, state.maps, step.index, member) };
  }
  return undefined;
}

/** The parsed parameters of a list request. */
interface WorkflowTaskSelection {
  readonly wanted: readonly Requirement[];
  readonly failedFirst: boolean;
  /** The Workflows that the selectors name. Undefined if they name none. */
  readonly workflows: readonly string[] | undefined;
  /** Whether only unfinished tasks can match, so that ended Workflows can be skipped. */
  readonly isLive: boolean;
  readonly after: WorkflowTaskCursor | undefined;
}

/** Where a page ended: in which Workflow, and after which of its tasks. */
interface WorkflowTaskCursor extends TaskCursor, ObjectRef {}

/**
 * Parses the selectors of a list request. `order` is not a field of a task, but selects another sort order. Throws
 * `BadRequest`.
 */
function workflowTaskSelectionOf({ labels, fields: requested, after }: Selection): WorkflowTaskSelection {
  const orders = requested.filter(({ key }) => key === 'order');
  const others = requested.filter(({ key }) => key !== 'order');
  const unknown = others.find(({ key }) => !fields.includes(key));
  if (unknown !== undefined)
    throw new ApiFailure(
      'BadRequest',
      `cannot select by field ${unknown.key}; the supported fields are ${fields.join(', ')}`,
    );
  if (orders.some(({ operator, values }) => operator !== 'In' || values.join() !== 'FailedFirst'))
    throw new ApiFailure('BadRequest', 'order can only be FailedFirst; omit it to list tasks in the order of the spec');
  const wanted = [...labels, ...others];
  const named = wanted.find(({ key, operator }) => key === 'workflow' && operator === 'In');
  const isLive = wanted.some(
    ({ key, operator, values }) => key === 'state' && operator === 'In' && values.every((each) => liveStates.has(each)),
  );
  return { wanted, failedFirst: orders.length > 0, workflows: named?.values, isLive, after: decodeTaskCursor(after) };
}

export function encodeTaskCursor(cursor: WorkflowTaskCursor): string {
  return encodeToken(cursor);
}

function decodeTaskCursor(text: string | undefined): WorkflowTaskCursor | undefined {
  if (text === undefined) return undefined;
  const { namespace, name, ...at } = decodeToken(text) as WorkflowTaskCursor;
  const { pass, step, member } = at;
  const isValid = [pass, step, member].every((each) => Number.isSafeInteger(each) && each >= -1);
  if (isValid && typeof namespace === 'string' && typeof name === 'string')
    return { namespace, name, pass, step, member };
  throw invalidToken();
}
