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
  /** By UID, in the order of creation. */
  readonly #workflows = new Map<string, LimitedWorkflow>();

  constructor(world: WorldContext, maxRunning: number) {
    this.#world = world;
    this.#maxRunning = maxRunning;
  }

  onWorkflowWritten(type: string, object: StoredObject): void {
    const { oracle, timeline } = this.#world;
    const workflow = object as unknown as LimitedWorkflow;
    const { uid } = workflow.metadata;
    const before = this.#workflows.get(uid);
    if (type === 'DELETED') this.#workflows.delete(uid);
    else this.#workflows.set(uid, workflow);
    // With `Replace`, the operator cancels runs as a user would.
    const known = oracle.cases.find((each) => each.uid === uid);
    if (known !== undefined && workflow.spec.cancel === true)
      known.cancelRequestedAtMs = Math.min(known.cancelRequestedAtMs, timeline.nowMs);
    if (before !== undefined && !isInProgress(before) && isInProgress(workflow))
      oracle.guard(() => this.#checkStart(workflow));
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

function isInProgress({ status }: LimitedWorkflow): boolean {
  return status?.home !== undefined && status.finishedAt === undefined;
}

/** A run that may yet be skipped, or whose position an edit may have changed before it was recorded, is due nothing. */
function awaitsFirstStart({ spec, status }: LimitedWorkflow): boolean {
  const isWaiting = status !== undefined && 'ticket' in status && status.home === undefined;
  return isWaiting && status.finishedAt === undefined && Object.keys(spec).every((key) => !editedKeys.includes(key));
}

const editedKeys = ['cancel', 'suspend', 'retryFailed'];
