// Applies users' requests to CanvasRuns (runs of sent canvases that have no Workflow object): cancel, retry, or promote
// to a Workflow. The requests wait in Redis, where `ConnectionRuns` polls them.
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import type { PendingRunRequest, CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import type { RunAudit } from '../worker-driven-runs/run-audit.ts';
import { cancel, promote } from '../worker-driven-runs/take-over.ts';
import { specPatchForRequest, withSpec, withPromotionRequested } from './run-updates.ts';
import type { LiveCanvasRuns } from './live-canvas-runs.ts';
import type { CanvasRunOptions } from './canvas-run-options.ts';

interface RequestContext extends Pick<CanvasRunOptions, 'client' | 'reflectors'> {
  readonly namespace: string;
  readonly liveRuns: LiveCanvasRuns;
  readonly store: CanvasRunStore;
  /** Undefined if the connection has no runs outside the engine. */
  readonly audit: RunAudit | undefined;
}

/** Handles the pending requests. If one run has several, a call handles only the first. */
export async function handleRunRequests(
  requests: readonly PendingRunRequest[],
  context: RequestContext,
): Promise<void> {
  const firsts = new Map(requests.toReversed().map((each) => [each.name, each]));
  const outcomes = await Promise.allSettled([...firsts.values()].map((each) => handleRequest(each, context)));
  for (const each of outcomes) if (each.status === 'rejected') throw each.reason;
}

async function handleRequest({ name, request }: PendingRunRequest, context: RequestContext): Promise<void> {
  const { liveRuns, store, audit } = context;
  const wasLive = liveRuns.runs.has(name);
  // A takeover carries the change to the engine. The next poll marks the request as handled.
  const change = { Cancel: cancel, Workflow: promote, Retry: undefined }[request];
  if (!wasLive && (await audit?.takeOver(name, change)) === true) return;
  const ended = wasLive ? undefined : await store.read(name);
  if (!wasLive && ended === undefined) await applyToWorkflow({ name, request }, context);
  let isDone = true;
  const changing = liveRuns.change(name, (live) => {
    const run = live ?? ended;
    // A run that is being promoted is changed through its Workflow. A run that has just left the live set is looked up
    // again.
    isDone = run === undefined ? !wasLive : request === 'Workflow' || run.objectless.isWanted !== true;
    if (run === undefined || run.objectless.isWanted === true) return undefined;
    const is = live === undefined ? 'Restore' : 'Change';
    if (request === 'Workflow') return { is, run: withPromotionRequested(run, true) };
    const patch = specPatchForRequest(run, request);
    return patch && { is, run: withSpec(run, patch) };
  });
  await Promise.all([changing, liveRuns.change(name, () => (isDone ? { is: 'Answer', name, request } : undefined))]);
}

/** Applies the request to the run's Workflow, if the run was promoted after the request was made. */
async function applyToWorkflow(
  { name, request }: PendingRunRequest,
  { namespace, reflectors, client }: RequestContext,
): Promise<void> {
  const workflow = reflectors.workflows.get(`${namespace}/${name}`);
  if (workflow?.status?.runUid === undefined || request === 'Workflow') return;
  const patch = specPatchForRequest(workflow, request);
  if (patch !== undefined) await patchSpec(client, resources.workflows, workflow, patch);
}
