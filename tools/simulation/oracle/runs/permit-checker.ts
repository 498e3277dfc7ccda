// Checks invariant P16 for `limit`, from the Workflows as the API server stores them: no more runs are in progress than
// it allows, and they start in the order of their creation. A leaked permit would break P1, since a run would not end.
import type { StoredObject } from '../../servers/object-rules.ts';
import type { WorldContext } from '../../world-context.ts';

interface LimitedWorkflow {
  readonly metadata: { readonly name: string; readonly uid: string };
  readonly spec: { readonly cancel?: boolean };
  readonly status?: { readonly home?: object; readonly finishedAt?: string };
}

export class PermitChecker {
  readonly #world: WorldContext;
  readonly #maxRunning: number;
  /** By UID, in the order of the queue. */
  readonly #workflows = new Map<string, LimitedWorkflow>();

  constructor(world: WorldContext, maxRunning: number) {
    this.#world = world;
    this.#maxRunning = maxRunning;
  }

  onWorkflowWritten(type: string, object: StoredObject): void {
    const { oracle } = this.#world;
    const workflow = object as unknown as LimitedWorkflow;
    const { uid } = workflow.metadata;
    const before = this.#workflows.get(uid);
    // A change before the ticket is recorded moves a run to the end of the queue.
    if (type === 'DELETED' || !('ticket' in (workflow.status ?? {}) || isInProgress(workflow)))
      this.#workflows.delete(uid);
    if (type !== 'DELETED') this.#workflows.set(uid, workflow);
    if (workflow.spec.cancel === true) this.#recordCancel(uid);
    if (isInProgress(workflow) && !isInProgress(before)) oracle.guard(() => this.#checkStart(workflow));
  }

  /** With `Replace`, the operator cancels runs as a user would. */
  #recordCancel(uid: string): void {
    const { oracle, timeline } = this.#world;
    const known = oracle.cases.find((each) => each.uid === uid);
    if (known !== undefined) known.cancelRequestedAtMs = Math.min(known.cancelRequestedAtMs, timeline.nowMs);
  }

  #checkStart(started: LimitedWorkflow): void {
    const all = [...this.#workflows.values()];
    const earlier = all.slice(0, all.indexOf(started)).filter(awaitsFirstStart);
    const names = [...all.filter(isInProgress), ...earlier].map(({ metadata }) => metadata.name);
    this.#world.oracle.findings.assert(
      'P16',
      names.length <= this.#maxRunning,
      () => `${started.metadata.name} started, so ${names.join(', ')} hold or are due ${this.#maxRunning} permits`,
    );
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
