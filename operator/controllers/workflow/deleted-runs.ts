// Records a run whose Workflow is deleted before it has ended as a past run with the state `Deleted`.
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import { deletedState } from '#core/runs/history/past-run.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import { knownStatusOf, type CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { isUnlisted } from './scheduled-runs.ts';
import { runStatus } from './workflow-status.ts';

/** Call it with each change of a Workflow as it is reported, while the run is still loaded. */
export function recordIfDeleted(
  { object, previous, whole }: Change<CachedWorkflow, Workflow>,
  deps: ControllerDeps,
): void {
  const isDeleted = object === undefined || object.metadata.deletionTimestamp !== undefined;
  if (!isDeleted || previous === undefined || !wasOpen(previous, deps)) return;
  recordDeleted(whole ?? deps.reflectors.workflows.whole.peek(previous) ?? previous, deps);
}

function recordDeleted(workflow: CachedWorkflow, deps: ControllerDeps): void {
  const { engines, history, nowMs } = deps;
  const [driver] = [...engines.engines()].flatMap((engine) => engine.find(runUidOf(workflow)) ?? []);
  // The status that was written last may be seconds old.
  const last = { ...knownStatusOf(workflow), ...(driver && runStatus(workflow, driver, undefined, deps)) };
  const hasEnded = last.finishedAt !== undefined;
  const status = hasEnded ? last : deletedStatus(last, nowMs(), `while it was ${last.state ?? 'Pending'}`);
  // The run may have been recorded as ended just before. Only in a later round is an existing record outdated.
  void history.addNow(workflow, status, { driver, keepsRecord: (last.round ?? 0) + (last.retried ?? 0) === 0 });
}

/** A Workflow that its schedule never listed is a duplicate, and the runs of a deleted namespace cannot be read. */
function wasOpen(workflow: CachedWorkflow, { reflectors, deletedNamespaces }: ControllerDeps): boolean {
  if (workflow.status?.finishedAt !== undefined || workflow.metadata.deletionTimestamp !== undefined) return false;
  return !isUnlisted(workflow, reflectors) && !deletedNamespaces.isTerminating(workflow);
}

/**
 * Records a run that is found in Redis without a Workflow, unless it has a record. Only its name and its start are
 * still known. Throws `RunStoreUnavailable`.
 */
export async function recordOrphan(
  run: RunKey,
  { engine, ref }: { readonly engine: RunEngine; readonly ref: ConnectionRef },
  { history, nowMs }: Pick<ControllerDeps, 'history' | 'nowMs'>,
): Promise<void> {
  const { head } = (await engine.ports.store.read(run)) ?? {};
  if (head === undefined) return;
  const startedAt = secondsTimeOf(head.begunAtMs);
  const metadata = { namespace: ref.namespace, name: head.workflow ?? 'unknown', uid: run.uid };
  const workflow = { apiVersion, kind: 'Workflow', metadata, spec: undefined } as Workflow;
  const when = 'while no operator was watching, so its spec, its progress and the exact time are unknown';
  const last = { run: run.run48, home: { connection: ref.name, runId: '' } };
  await history.addNow(workflow, { ...deletedStatus(last, nowMs(), when), startedAt }, { keepsRecord: true });
}

function deletedStatus(last: WorkflowStatus, nowMs: number, when: string): WorkflowStatus {
  const finishedAt = secondsTimeOf(nowMs);
  const message = `the Workflow was deleted ${when}`;
  const duration = last.startedAt && formatDuration(Math.max(0, nowMs - Date.parse(last.startedAt)));
  const condition = { type: 'Succeeded', status: 'False', reason: deletedState, message } as const;
  const conditions = [{ ...condition, lastTransitionTime: finishedAt }];
  return { ...last, state: deletedState, finishedAt, conditions, ...defined({ duration }) };
}
