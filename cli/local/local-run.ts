// Starts one Workflow on the in-process engine, and exposes its status, result and failures to `arpeggio run` and the
// test APIs.
import { randomUUID } from 'node:crypto';
import { nthIn, mapInstancesOf } from '#core/runs/workflow/state/map-instance.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { type Plan, type PlanStep, itemMapOf } from '#core/runs/canvas/plan.ts';
import { copyCanvasWithoutClientIds } from '#core/runs/from-celery/spec/canvas-of-spec.ts';
import { canvasOfSpec } from '#io/compression/packed-canvas.ts';
import { decodeResultMeta, type StoredResult } from '#core/celery/results/result-meta.ts';
import { toRunStateText } from '#core/celery/values/large-value.ts';
import { withArraysAsLists } from '#core/celery/values/inline-value.ts';
import { resolveReferences } from '#core/celery/values/list-parts.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { isOver, type ElementState } from '#core/runs/workflow/evaluate/element-state.ts';
import { failureAt } from '#core/runs/workflow/evaluate/failed-member.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { rootIdOf } from '#core/runs/workflow/publish/message.ts';
import { statusOf } from '#core/runs/workflow/status/status.ts';
import type { SignalReply } from '#core/runs/workflow/signals/accept-signal.ts';
import { localRequestOf, type SignalContent } from '#core/runs/workflow/signals/signal-request.ts';
import { readFailure } from '#core/runs/workflow/state/failure.ts';
import { forEachSlot } from '#core/runs/workflow/state/layout.ts';
import { forEachCurrentSlotOf, distanceFromCurrentPass } from '#core/runs/workflow/state/passes.ts';
import { hasEnded, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { itemPathOf } from '#core/runs/workflow/status/item-path.ts';
import { itemsWithoutValues, itemsWithValues, type InMap } from '#core/runs/workflow/status/member-items.ts';
import { stateOfAll, displayState } from '#core/runs/workflow/status/step-rows.ts';
import { isUnavailable } from '#core/runs/workflow/values/value-failure.ts';
import { deliverSignal } from '#io/runs/deliver-signal.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import type { RunSettings } from '#operator/engine/ports/run-settings.ts';
import { reportOf } from '#operator/engine/driver/run-report.ts';
import { runSettingsOf } from '#operator/engine/ports/run-settings-of.ts';
import { storedValueAsJson } from '#worker/tasks/values/tensors.ts';
import type { CheckedWorkflow } from '../check/check-manifests.ts';
import { Unusable } from '../exit-code.ts';
import { failureRows, type FailureRow } from '../show/failure-rows.ts';
import type { LocalEngine } from './local-engine.ts';
import type { LocalQueues } from './local-queues.ts';

export interface LocalRunOptions {
  readonly local: LocalEngine;
  readonly queues: LocalQueues;
  readonly workflow: CheckedWorkflow;
  readonly nowMs: () => number;
  /** The uid of the Workflow. Defaults to a random one. */
  readonly uid?: string;
  /** Called when the state of the run may have changed. */
  readonly onChange: () => void;
}

/** One run of a Workflow in this process. */
export class LocalRun {
  readonly #options: LocalRunOptions;
  readonly #driver: RunDriver;
  #previous: WorkflowStatus | undefined;

  private constructor(options: LocalRunOptions, driver: RunDriver) {
    this.#options = options;
    this.#driver = driver;
  }

  static async begin(options: LocalRunOptions): Promise<LocalRun> {
    const { local, queues, workflow, onChange, uid = randomUUID() } = options;
    const { manifest, spec } = workflow;
    const { name, namespace } = manifest;
    const facts = { name, namespace: namespace === '' ? 'default' : namespace, uid };
    const canvas = canvasOfSpec(spec);
    if (!canvas.ok) throw new Error(canvas.error);
    const driver = await local.engine.begin({
      uid,
      onChange,
      router: queues.router,
      digest: 'local',
      plan: planOf(canvas.value.sent === undefined ? canvas.value : copyCanvasWithoutClientIds(canvas.value, uid)),
      settings: runSettingsOf({ metadata: facts }, spec),
    });
    if (driver === undefined) throw new Error('the engine lost the run before it started');
    driver.release();
    return new LocalRun(options, driver);
  }

  /** Whether the run has concluded or stopped, and will not change any more. */
  get hasEnded(): boolean {
    return !this.#driver.isActive && (this.#driver.isConcluded || this.#driver.stopped !== undefined);
  }

  get settings(): RunSettings {
    return this.#driver.run.settings;
  }

  /** Changes the settings that may change while the run is in progress. */
  configure(
    changed: Partial<Pick<RunSettings, 'cancel' | 'suspended' | 'retryFailed' | 'retryItems' | 'retrySetup'>>,
  ): void {
    this.#driver.configure({ ...this.settings, ...changed });
  }

  get hasWaits(): boolean {
    return this.#driver.run.plan.hasWaits === true;
  }

  async signal(content: SignalContent): Promise<SignalReply> {
    const { key, plan } = this.#driver.run;
    const reply = await deliverSignal(this.#options.local.store, { key, plan }, localRequestOf(plan, content));
    if (reply.ok && reply.outcome === 'Accepted') {
      this.#driver.run.markSignalled();
      this.#driver.schedule();
    }
    return reply;
  }

  /** Returns the status as `kubectl get workflow -o yaml` would show it, without the fields that only a cluster has. */
  status(): WorkflowStatus {
    this.#previous = statusOf(reportOf(this.#driver), {
      generation: 1,
      nowMs: this.#options.nowMs(),
      timeText: (ms) => new Date(ms).toISOString(),
      previous: this.#previous,
      showResult: true,
    });
    return this.#previous;
  }

  /** Returns the state of each element of the canvas, keyed by its path. */
  elementRows(): ReadonlyMap<string, ElementRow> {
    const { plan, view } = this.#driver.run;
    return elementRows(plan, view);
  }

  failures(): readonly FailureRow[] {
    return localFailures(this.#driver.run.view);
  }

  /** Returns the JSON of the final result, however large. Returns undefined unless the run succeeded. */
  async resultText(): Promise<JsonText | undefined> {
    const stored = await this.#readResult(rootIdOf(this.#driver.run.identity));
    if (stored?.status !== 'SUCCESS' || !this.#driver.isConcluded) return undefined;
    return resolveRunResult(stored, this.#driver.run.key.uid, this.#options.local);
  }

  /** Returns the traceback that the worker stored for a failed task. */
  async tracebackOf(taskId: string): Promise<string | undefined> {
    return (await this.#readResult(taskId))?.traceback ?? undefined;
  }

  /**
   * Returns the spec path of the element that has this task id, and the task's index in the innermost enclosing map.
   */
  locateTask(taskId: string): { readonly path: string; readonly item: number | undefined } {
    const { plan, state } = this.#driver.run.view;
    const { step: index = -1, member = 0 } = decodeTaskId(taskId) ?? {};
    const { path = '', map = -1 } = plan.steps[index] ?? {};
    return { path, item: map === -1 ? undefined : nthIn(plan, state.maps, { step: map, member }) };
  }

  async #readResult(id: string) {
    const [text] = await this.#options.local.results.read([id]);
    const decoded = text === undefined ? undefined : decodeResultMeta(text);
    return decoded?.ok === true ? decoded.value : undefined;
  }
}

/**
 * The state of one element. For an element within a map, this is the combined state of all members, and `progress` says
 * how many have ended.
 */
interface ElementRow {
  readonly state: ElementState;
  readonly progress?: string;
}

/** Returns the state and progress of every element of a plan, including handlers, keyed by its path in the spec. */
export function elementRows(plan: Plan, view: RunView): ReadonlyMap<string, ElementRow> {
  const rows = new Map<string, ElementRow>();
  for (const step of plan.steps) {
    // An element with `retry` shares its path with the loop around it, whose state covers all attempts.
    if (rows.has(step.path)) continue;
    const row = itemMapOf(plan, step) === undefined ? { state: stateOfAll(view, step) } : membersRow(plan, view, step);
    rows.set(step.path, row);
    // A map over a single task can be written with `task` or with `each`, so its row is stored under both paths.
    if (step.map !== -1 && step.path.endsWith('.map')) rows.set(`${step.path}.each`, row);
  }
  return rows;
}

function membersRow(plan: Plan, view: RunView, step: PlanStep): ElementRow {
  const { maps } = view.state;
  if (mapInstancesOf(plan, maps, step.map).length === 0) return { state: stateOfAll(view, step) };
  let ended = 0;
  let members = 0;
  forEachCurrentSlotOf(plan, view.state, step, (_step, _member, slot) => {
    const state = stateAt(view, slot);
    members += 1;
    if (isOver(state) && state !== 'Skipped') ended += 1;
  });
  return { state: stateOfAll(view, step), progress: `${ended}/${members}` };
}

function stateAt({ evaluation }: RunView, slot: number): ElementState {
  return evaluation.states[slot] ?? 'Waiting';
}

/**
 * Lists every failed step and map item of a local run, in the format of `kubectl arpeggio failures`. The list is never
 * truncated.
 */
function localFailures(view: RunView): readonly FailureRow[] {
  const { plan, state, evaluation } = view;
  const rows: FailureRow[][] = [];
  forEachSlot(plan, state.maps, (step, member, at) => {
    const elementState = evaluation.states[at];
    const slotState = slotStateAt(state.slots, at);
    if ((elementState !== 'Failed' && elementState !== 'Continued') || !hasEnded(slotState)) return;
    const position = { step: step.index, member };
    if (distanceFromCurrentPass(plan, state, position) !== 0) return;
    const { type: errorType, message: errorMessage } = readFailure(failureAt(view, position));
    rows.push(
      failureRows({
        path: step.path,
        state: displayState(elementState, slotState),
        errorType,
        errorMessage,
        ...(step.kind === 'Task' ? { task: step.task } : {}),
        ...(itemMapOf(plan, step) === undefined
          ? {}
          : { failedItems: itemsOf(view, { step, member }), ...itemPathOf(view, position) }),
      }),
    );
  });
  return rows.flat();
}

function itemsOf(view: RunView, inMap: InMap) {
  try {
    return itemsWithValues(view, inMap, Infinity);
  } catch (error) {
    if (!isUnavailable(error)) throw error;
    return itemsWithoutValues(view, inMap);
  }
}

/**
 * Returns the complete result of a local run as JSON. The stored result has only references to large values and long
 * lists, which this replaces with their contents.
 */
async function resolveRunResult(
  { resultText, isReference }: StoredResult,
  uid: string,
  { values, joins }: Pick<LocalEngine, 'values' | 'joins'>,
): Promise<JsonText> {
  // A task's result is flagged as a reference by `isReference`. In the lists that the engine builds, references are
  // already marked.
  const kept = isReference ? toRunStateText(resultText, true) : resultText;
  try {
    const resolved = await resolveReferences(kept, {
      kept: async (fields) => (await joins.readRetained(uid, fields)).map((text) => text ?? ('null' as JsonText)),
      stored: async ({ url }) => {
        const [run = '', digest = ''] = url.split('/').slice(-2);
        return storedValueAsJson((await values.get({ run, digest })) ?? Buffer.from('null'));
      },
    });
    return withArraysAsLists(resolved, Infinity);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    throw new Unusable(
      'the Workflow succeeded, but its result is too long to be shown; end it with a task that saves it',
    );
  }
}
