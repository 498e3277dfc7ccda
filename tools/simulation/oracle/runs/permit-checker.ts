// Checks invariant P16 for `limit`, from the Workflows as the API server stores them: no more runs are in progress than
// it allows, and they start in the order of their creation. A leaked permit would break P1, since a run would not end.
// A deleted run counts while a worker runs one of its tasks, for the 30 s that a cancel waits.
import { decodeTaskId } from '#core/base/task-id.ts';
import { taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { isInFlight, readSlot } from '#core/runs/workflow/state/slots.ts';
import type { WorkerFleet } from '../../actors/worker-fleet.ts';
import type { StoredObject } from '../../servers/object-rules.ts';
import type { WorldContext } from '../../world-context.ts';
import type { WorkflowCase } from '../workflow-case.ts';

const stopGraceMs = 30_000;
/** Faults after which the operator may not know that a task of a deleted run is running. */
const hidingFaults = /^(Redis|RunLost|Secret|WorkerThoughtDead|MessageRepeated)/;

interface LimitedWorkflow {
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly spec: { readonly cancel?: boolean };
  readonly status?: { readonly home?: object; readonly finishedAt?: string };
}

export class PermitChecker {
  readonly #world: WorldContext;
  readonly #fleet: WorkerFleet;
  readonly #maxRunning: number;
  /** By UID. */
  readonly #workflows = new Map<string, LimitedWorkflow>();
  /**
   * By UID: the earliest and the latest position that a run can have in the queue. Until its ticket is recorded, its
   * position is that of the version in the operator's cache, which may be any since its creation.
   */
  readonly #positions = new Map<string, { readonly earliest: number; readonly latest: number }>();
  #writes = 0;

  constructor(world: WorldContext, fleet: WorkerFleet, maxRunning: number) {
    this.#world = world;
    this.#fleet = fleet;
    this.#maxRunning = maxRunning;
  }

  onWorkflowWritten(type: string, object: StoredObject): void {
    const { oracle } = this.#world;
    const workflow = object as unknown as LimitedWorkflow;
    const { uid } = workflow.metadata;
    const before = this.#workflows.get(uid);
    this.#recordPosition(workflow);
    if (type === 'DELETED') this.#workflows.delete(uid);
    else this.#workflows.set(uid, workflow);
    if (workflow.spec.cancel === true) this.#recordCancel(uid);
    if (isInProgress(workflow) && !isInProgress(before)) oracle.guard(() => this.#checkStart(workflow));
  }

  #recordPosition(workflow: LimitedWorkflow): void {
    const known = this.#positions.get(workflow.metadata.uid);
    if (known !== undefined && ('ticket' in (workflow.status ?? {}) || isInProgress(workflow))) return;
    this.#writes += 1;
    this.#positions.set(workflow.metadata.uid, { earliest: known?.earliest ?? this.#writes, latest: this.#writes });
  }

  /** With `Replace`, the operator cancels runs as a user would. */
  #recordCancel(uid: string): void {
    const { oracle, timeline } = this.#world;
    const known = oracle.cases.find((each) => each.uid === uid);
    if (known !== undefined) known.cancelRequestedAtMs = Math.min(known.cancelRequestedAtMs, timeline.nowMs);
  }

  #checkStart(started: LimitedWorkflow): void {
    const all = [...this.#workflows.values()];
    const { earliest = 0 } = this.#positions.get(started.metadata.uid) ?? {};
    const earlier = all
      .filter(({ metadata }) => (this.#positions.get(metadata.uid)?.latest ?? Infinity) < earliest)
      .filter(awaitsFirstStart);
    const names = [...all.filter(isInProgress), ...earlier].map(({ metadata }) => metadata.name);
    this.#world.oracle.findings.assert(
      'P16',
      names.length <= this.#maxRunning,
      () => `${started.metadata.name} started, so ${names.join(', ')} hold or are due ${this.#maxRunning} permits`,
    );
    this.#checkDeleted(started, all.filter(isInProgress).length);
  }

  #checkDeleted(started: LimitedWorkflow, inProgress: number): void {
    const { oracle } = this.#world;
    const ids = this.#fleet.workers.flatMap(({ runningIds }) => runningIds);
    const deleted = [...new Set(ids.flatMap((id) => this.#stoppingRunOf(id) ?? []))];
    if (deleted.length === 0) return;
    const why = (): string =>
      `${started.metadata.name} started while tasks of the deleted ${deleted.map(({ key }) => key).join(', ')} run`;
    oracle.assert('P16', inProgress + deleted.length <= this.#maxRunning, why, {
      DeletedUnseen: deleted.some(({ begunAtMs }) => oracle.aftermath.overlaps(hidingFaults, begunAtMs)),
    });
  }

  /** The recently deleted run that had this task in flight. A cancel or a time limit may have given up on it before. */
  #stoppingRunOf(id: string): WorkflowCase | undefined {
    const { oracle, timeline } = this.#world;
    const fields = decodeTaskId(id);
    const workflow = fields && oracle.caseOf(fields.run48);
    if (fields === undefined || workflow?.stored?.head.round !== fields.round) return undefined;
    const at = taskSlotOf(workflow.plan, workflow.stored.maps, fields);
    if (at === undefined || timeline.nowMs - workflow.deletedAtMs >= stopGraceMs) return undefined;
    const { state, attempt } = readSlot(workflow.stored.slots, at);
    return isInFlight(state) && attempt === fields.attempt ? workflow : undefined;
  }
}

function isInProgress(workflow: LimitedWorkflow | undefined): boolean {
  const { status } = workflow ?? {};
  return status?.home !== undefined && status.finishedAt === undefined;
}

/** A run without a ticket may yet be skipped, so it is due nothing. */
function awaitsFirstStart({ spec, status = {} }: LimitedWorkflow): boolean {
  return 'ticket' in status && status.home === undefined && status.finishedAt === undefined && spec.cancel !== true;
}
