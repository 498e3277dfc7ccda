import { limits } from '#core/base/limits.ts';
import { withEndNumber } from '#core/celery/end-number.ts';
import { secondsToKeepOwn } from '#core/celery/result-expiry.ts';
import { statusOf } from '#core/celery/result-meta.ts';
import { endText, progressText } from '#core/from-celery/canvas-state.ts';
import { isObjectless } from '#core/resources/objectless-run.ts';
import { restoredState } from '#core/resources/restored-workflow.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { keyOf } from '#io/kube/object.ts';
import { resources } from '#io/kube/resource.ts';
import { patchSpec } from '#io/kube/verbs.ts';
import { workflowNameOf } from '#io/sent-canvases/run-names.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { outlined, plannedWorkflow } from '../workflow/workflow-plan.ts';
import { emptyStatus } from '../workflow/workflow-report.ts';
import { isLive, settingsOf } from '../workflow/workflow-settings.ts';
import type { CanvasPorts, CanvasPortsRegistry } from './canvas-ports.ts';
import { ignoresResult, resultExpiryOf, sentCanvasOf, type SentCanvas } from './canvas-workflow.ts';
import { endIdsOfWorkflow } from './end-given-ids.ts';
import type { RevokedCanvases } from './revoked-canvases.ts';

/** Celery keeps results for a day. */
const mostKeptMs = 24 * 3_600_000;
/** An end is told within this time, however soon the app lets results expire. */
const leastKeptMs = 60_000;
/** For this long after a revoke, Celery's workers may write REVOKED under the id, whatever the canvas does. */
const doubtfulMs = 5_000;
const lookAgainMs = 500;

export interface CanvasResultDeps extends Omit<ControllerDeps, 'ports'> {
  readonly ports: CanvasPortsRegistry;
  readonly revoked: Pick<RevokedCanvases, 'has'>;
}

/** Keeps the state of a canvas under the id that its Celery client holds, and cancels it when that id is revoked. */
export class CanvasResultController implements Controller {
  readonly name = 'canvas-result';
  readonly #deps: CanvasResultDeps;
  /** What was stored last, by the key of the Workflow. */
  readonly #told = new Map<string, string>();
  /** The revisions of ends that were told before their runs got Workflows. */
  readonly #toldRevs = new Map<string, number>();
  readonly #doubtfulUntilMs = new Map<string, number>();
  /** Workflows that are gone, and whose client may not know their end yet. */
  readonly #deleted = new Map<string, Workflow>();

  constructor(deps: CanvasResultDeps) {
    this.#deps = deps;
  }

  /** Call it when the id of this Workflow was revoked. */
  doubt(key: string): void {
    this.#doubtfulUntilMs.set(key, this.#deps.nowMs() + doubtfulMs);
  }

  /** Call it when this Workflow was deleted. Its client waits for an end all the same. */
  noteDeleted(workflow: Workflow): void {
    this.#deleted.set(keyOf(workflow), workflow);
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const workflow = this.#deps.objectless.workflowAt(key);
    const deleted = this.#deleted.get(key);
    if (workflow === undefined && deleted !== undefined) await this.#show(key, this.#ended(deleted));
    this.#deleted.delete(key);
    if (workflow !== undefined) return this.#show(key, workflow);
    this.#told.delete(key);
    this.#toldRevs.delete(key);
    this.#doubtfulUntilMs.delete(key);
    return undefined;
  }

  /** A deleted Workflow as it would be if it had been cancelled, unless it had ended before. */
  #ended(workflow: Workflow): Workflow {
    if (!isLive(workflow)) return workflow;
    const finishedAt = new Date(this.#deps.nowMs()).toISOString();
    return { ...workflow, status: { ...workflow.status, state: 'Cancelled', finishedAt } };
  }

  async #show(key: string, workflow: Workflow): Promise<Requeue | undefined> {
    const canvas = sentCanvasOf(workflow);
    // What its client was told before the backup stays.
    if (canvas === undefined || restoredState(workflow) !== undefined) return undefined;
    const ports = this.#portsOf(workflow, canvas);
    if (ports === undefined) return undefined;
    await this.#cancelIfRevoked(workflow, canvas);
    if (isNewObjectless(workflow)) return undefined;
    const text = this.#isSilent(key, workflow) ? undefined : await this.#textOf(workflow, canvas, ports);
    const again = text === undefined ? undefined : await this.#tell(workflow, { id: canvas.taskId, text }, ports);
    if (again === undefined && !isLive(workflow)) await this.#deps.objectless.settle(workflow);
    return again;
  }

  /** A run that gets its Workflow after its end does not tell that again: the client may have forgotten the result. */
  #isSilent(key: string, workflow: Workflow): boolean {
    const toldRev = isObjectless(workflow) ? workflow.objectless.toldRev : undefined;
    if (toldRev !== undefined) this.#toldRevs.set(key, toldRev);
    const wasTold = !isLive(workflow) && (this.#toldRevs.get(key) ?? -1) === workflow.status?.rev;
    return isUnread(workflow) || (wasTold && !this.#doubtfulUntilMs.has(key));
  }

  async #tell(
    workflow: Workflow,
    { id, text }: { readonly id: string; readonly text: string },
    { results }: CanvasPorts,
  ): Promise<Requeue | undefined> {
    const key = keyOf(workflow);
    const isDoubtful = (this.#doubtfulUntilMs.get(key) ?? 0) > this.#deps.nowMs();
    const [stored] = isDoubtful ? await results.read([id]) : [this.#told.get(key)];
    const keepsEndsFrom = firstEndToKeep(workflow, isDoubtful);
    const expiresSeconds = isLive(workflow) ? undefined : secondsToKeepOwn(text, resultExpiryOf(workflow));
    if (stored !== text) await results.store([{ id, text, isForWorkers: true, keepsEndsFrom, expiresSeconds }]);
    this.#told.set(key, text);
    return isDoubtful ? { requeueAfterMs: lookAgainMs } : undefined;
  }

  /** The connection of the TaskQueue in which the canvas came; of the run's home if that TaskQueue is gone. */
  #portsOf(workflow: Workflow, { queue }: SentCanvas): CanvasPorts | undefined {
    const { reflectors, ports } = this.#deps;
    const { namespace } = workflow.metadata;
    const name = isObjectless(workflow)
      ? workflow.objectless.connection
      : (reflectors.taskQueues.get(`${namespace}/${queue}`)?.spec.connection ?? workflow.status?.home?.connection);
    return name === undefined ? undefined : ports.get({ namespace, name });
  }

  async #cancelIfRevoked(workflow: Workflow, { taskId }: SentCanvas): Promise<void> {
    const { client, revoked, objectless } = this.#deps;
    if (!revoked.has(taskId) || !isLive(workflow) || settingsOf(workflow).cancel) return;
    if (isObjectless(workflow)) await objectless.patchSpec(workflow, { cancel: true });
    else await patchSpec(client, resources.workflows, workflow, { cancel: true });
  }

  async #textOf(workflow: Workflow, { taskId }: SentCanvas, ports: CanvasPorts): Promise<string | undefined> {
    const { status = {} } = workflow;
    if (isLive(workflow)) return progressText(taskId, { status, total: status.total ?? this.#totalOf(workflow) });
    const ageMs = this.#deps.nowMs() - Date.parse(status.finishedAt ?? '');
    if (ageMs > toldWithinMs(workflow)) return undefined;
    const stored = await this.#resultOf(workflow);
    const end = endText(taskId, { status, stored });
    const text = statusOf(end) === 'SUCCESS' ? end : withEndNumber(end, endNumberFor(workflow));
    // A run that has stored its outcome has ended the ids of its tasks too.
    if (stored === undefined && mayLackEnds(workflow, ageMs) && this.#told.get(keyOf(workflow)) !== text)
      await endIdsOfWorkflow(workflow, text, { ports, deps: this.#deps });
    return text;
  }

  /** How many tasks a Workflow has whose run has not begun. */
  #totalOf(workflow: Workflow): number {
    const planned = plannedWorkflow(outlined(workflow));
    return planned.ok ? (emptyStatus(workflow, planned.value.plan, this.#deps).total ?? 0) : 0;
  }

  async #resultOf({ metadata: { namespace }, status = {} }: Workflow): Promise<string | undefined> {
    const { home, resultTaskId, state } = status;
    if (home === undefined || resultTaskId === undefined) return undefined;
    const ports = this.#deps.ports.get({ namespace, name: home.connection });
    if (ports === undefined) throw new Error(`connection ${home.connection} is not ready; its result is read later`);
    // A result that failed its task by its size may be longer than an answer of Redis can be.
    const [glance] = state === 'Failed' ? await ports.results.glance([resultTaskId]) : [];
    return (glance?.bytes ?? 0) > limits.messageBytes ? undefined : (await ports.results.read([resultTaskId]))[0];
  }
}

/** An older end is not told. Without a run, nobody else gives the ids of the tasks an end. */
function toldWithinMs(workflow: Workflow): number {
  if (workflow.status?.resultTaskId === undefined) return mostKeptMs;
  return Math.min(Math.max(keptMsOf(workflow), leastKeptMs), mostKeptMs);
}

/** For this long all results of a run are in the store. */
function keptMsOf(workflow: Workflow): number {
  const { seconds = 0, failureSeconds = 0 } = resultExpiryOf(workflow) ?? {};
  return Math.min(seconds || Infinity, failureSeconds || Infinity) * 1_000;
}

/**
 * Whether ids may still wait for an end, given that the run has no outcome in the store. If that has only expired, so have
 * the results of the tasks that succeeded, and they must not get the run's failure.
 */
function mayLackEnds(workflow: Workflow, ageMs: number): boolean {
  const { state, resultTaskId } = workflow.status ?? {};
  return state !== 'Succeeded' && (resultTaskId === undefined || ageMs < keptMsOf(workflow) / 2);
}

function endNumberFor(workflow: Workflow): number {
  return settingsOf(workflow).retryFailed + 1;
}

/**
 * A leader that was paused may not know yet that the run has ended, and its progress would hide the end for ever. Only
 * the end from before a retry has to give way, and what workers store for a revoked id.
 */
function firstEndToKeep(workflow: Workflow, isDoubtful: boolean): number | undefined {
  if (!isLive(workflow)) return undefined;
  return isDoubtful || settingsOf(workflow).retryFailed > 0 ? endNumberFor(workflow) : 0;
}

/** Its first status comes in a moment, and counting its tasks before that would plan it twice. */
function isNewObjectless(workflow: Workflow): boolean {
  return isObjectless(workflow) && workflow.status === undefined;
}

/** With `ignore_result` only a failure or a cancel is stored. The ids of tasks may have to end with it. */
function isUnread(workflow: Workflow): boolean {
  return ignoresResult(workflow) && (isLive(workflow) || workflow.status?.state === 'Succeeded');
}

/** The keys of the Workflows that were made for these ids. */
export function keysOfCanvases(
  deps: Pick<ControllerDeps, 'reflectors' | 'objectless'>,
  namespace: string,
  ids: readonly string[],
): readonly string[] {
  return ids
    .map((id) => `${namespace}/${workflowNameOf(id)}`)
    .filter((key) => deps.objectless.workflowAt(key) !== undefined);
}
