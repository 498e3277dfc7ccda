// Serves the RunLookup resource of the data API: `kubectl get runlookup ID` names the run that a task id belongs to.
// Client ids have no index, which would cost every step a write, so the lookup tries the places that mention them.
import { chunksOf } from '#core/base/chunks.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { taskObject } from '#core/tasks/attempts/show/task-object.ts';
import { runIdOfSummary } from '#core/runs/history/past-run.ts';
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import { pastWorkflowName } from '#core/queues/contents/show-past-workflow.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { runLookupSchema, type RunLookupFields } from '#core/resources/queue-contents/run-lookup.ts';
import { hasClientId } from '#core/runs/workflow/publish/client-id.ts';
import type { CanvasRunGateway } from '../contents/canvas-run-gateway.ts';
import { CanvasRuns } from '../contents/canvas-runs.ts';
import type { HistoryDeps } from '../contents/history-stores.ts';
import type { ListedWorkflows } from '../contents/listed-workflows.ts';
import { findPastRun, pastRuns } from '../contents/past-runs.ts';
import type { QueueGateway } from '../contents/queue-gateway.ts';
import type { RunGateway } from '../contents/run-gateway.ts';
import type { ObjectRef, Page, ServedResource } from '../contents/served-resource.ts';
import type { WorkflowNames } from '../contents/workflow-names.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import { AttemptGateway } from './attempt-gateway.ts';
import { findAttempt } from './task-attempts.ts';

type RunLookup = ApiObject<'RunLookup'> & RunLookupFields;

interface RunSources extends HistoryDeps {
  readonly gateway: QueueGateway;
  readonly canvasRuns: CanvasRunGateway;
  readonly runs: RunGateway;
  readonly listed: ListedWorkflows;
  readonly workflows: WorkflowNames;
}

/** The dashboard looks up what a user types, and each run that is searched has to be compiled. */
const MAX_SEARCHED_RUNS = 200;
const MAX_SEARCHED_PAST_RUNS = 10_000;
const OPEN_CONCURRENCY = 8;

export class RunLookups implements ServedResource<RunLookup> {
  readonly kind = 'RunLookup';
  readonly plural = 'runlookups';
  readonly singular = 'runlookup';
  readonly shortNames = [];
  readonly verbs = ['get'] as const;
  readonly schema = toOpenApiSchema(runLookupSchema);
  readonly columns = [{ name: 'Run', description: 'The name of the run.', cell: ({ run }: RunLookup): string => run }];
  readonly #sources: RunSources;

  constructor(sources: RunSources) {
    this.#sources = sources;
  }

  list(): Promise<Page<RunLookup>> {
    return Promise.resolve({ items: [], warnings: [] });
  }

  async get(ref: ObjectRef): Promise<RunLookup | undefined> {
    const run = (await this.#sources.gateway.mayShow(ref.namespace)) ? await findRun(this.#sources, ref) : undefined;
    return run === undefined ? undefined : { ...taskObject('RunLookup', ref.namespace, ref.name), run };
  }
}

async function findRun(sources: RunSources, { namespace, name: id }: ObjectRef): Promise<string | undefined> {
  const canvas = { namespace, name: await sources.canvasRuns.newestNameOf(namespace, id) };
  if ((await sources.runs.findExisting(canvas)) !== undefined) return canvas.name;
  const { attempt } = await findAttempt(new AttemptGateway(sources.client, sources.gateway), { namespace, name: id });
  const run48 = decodeTaskId(id)?.run48 ?? attempt?.run48;
  if (run48 !== undefined) return nameOfRun(sources, namespace, run48);
  // An attempt without a run is that of a plain task.
  if (attempt !== undefined) return undefined;
  const past = await findPastRun(sources, canvas);
  return past === undefined ? searchCanvases(sources, namespace, id) : pastWorkflowName(past.summary);
}

async function nameOfRun(sources: RunSources, namespace: string, run48: string): Promise<string | undefined> {
  const name = await sources.workflows.nameOfRun(namespace, run48);
  if (name !== undefined) return name;
  const gaps: string[] = [];
  let remaining = MAX_SEARCHED_PAST_RUNS;
  for await (const { summary } of pastRuns(sources, { namespace, hint: {} }, gaps)) {
    if (runIdOfSummary(summary) === run48) return pastWorkflowName(summary);
    if ((remaining -= 1) === 0) throw unknownBecause(`only the last ${MAX_SEARCHED_PAST_RUNS} past runs were searched`);
  }
  if (gaps[0] !== undefined) throw unknownBecause(gaps[0]);
  return undefined;
}

/** Only its canvas has the id of a group, or of a step that no pool has started. Unfinished runs are searched first. */
async function searchCanvases(sources: RunSources, namespace: string, id: string): Promise<string | undefined> {
  const selection = { namespace, labels: [], fields: [], limit: MAX_SEARCHED_RUNS + 1, after: undefined };
  const { items, warnings } = await new CanvasRuns(sources.canvasRuns).list(selection);
  const { workflows } = await sources.listed.inNamespace(namespace);
  const all = [
    ...items.map(({ metadata, status }) => ({ name: metadata.name, hasEnded: Boolean(status?.finishedAt) })),
    ...workflows,
  ]
    .filter(({ name }) => name.startsWith('canvas-'))
    .sort((one, other) => Number(one.hasEnded) - Number(other.hasEnded));
  const names = [...new Set(all.map(({ name }) => name))];
  for (const part of chunksOf(names.slice(0, MAX_SEARCHED_RUNS), OPEN_CONCURRENCY)) {
    for (const opened of await Promise.all(part.map((name) => sources.runs.open({ namespace, name }, 'Same'))))
      if (opened?.ok === true && hasClientId(opened.value.run.view.plan, id)) return opened.value.run.workflow;
  }
  const cut = `only ${MAX_SEARCHED_RUNS} runs were searched for groups, and for steps that have not started`;
  const gap = names.length > MAX_SEARCHED_RUNS ? cut : warnings[0];
  if (gap !== undefined) throw unknownBecause(gap);
  return undefined;
}

function unknownBecause(gap: string): ApiFailure {
  return new ApiFailure('ServiceUnavailable', `it is not known whether the id belongs to a run: ${gap}`);
}
