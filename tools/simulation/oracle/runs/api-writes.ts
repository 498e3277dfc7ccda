// Counts the statuses and Events that simulated operators write for each Workflow, so that a checker can limit the load
// on the API server (invariant P11).
import { stringifyJson } from '#core/base/json-text.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { StoredObject } from '../../servers/object-rules.ts';

/** The writes about one Workflow. */
export interface WorkflowWrites {
  /** When it was created, in virtual time. */
  readonly createdAtMs: number;
  /** When its last status or Event was written. */
  writtenAtMs: number;
  statuses: number;
  events: number;
  /** The number of changes of its spec after its creation. */
  specChanges: number;
  /** How often its status began to name a pool that cannot run its pods. */
  stuckPools: number;
  /** When its status last changed to an ended state. */
  endedAtMs: number | undefined;
}

/** Counts writes at the API server, by the UID of the Workflow that they are about. */
export class ApiWrites {
  readonly #byUid = new Map<string, WorkflowWrites>();

  of(uid: string): WorkflowWrites | undefined {
    return this.#byUid.get(uid);
  }

  /** Called for every change at the API server. */
  onChanged(object: StoredObject, before: StoredObject | undefined, nowMs: number): void {
    if (object.kind === 'Event') {
      const { uid = '' } = (object as unknown as { readonly regarding: { readonly uid?: string } }).regarding;
      const writes = this.#byUid.get(uid);
      if (writes === undefined) return;
      writes.events += 1;
      writes.writtenAtMs = nowMs;
    }
    if (object.kind === 'Workflow') this.#workflow(object, before, nowMs);
  }

  #workflow(object: StoredObject, before: StoredObject | undefined, nowMs: number): void {
    const { uid = '', generation } = object.metadata;
    const known = this.#byUid.get(uid);
    if (known === undefined || before === undefined) {
      this.#byUid.set(uid, {
        createdAtMs: nowMs,
        writtenAtMs: nowMs,
        statuses: 0,
        events: 0,
        specChanges: 0,
        stuckPools: 0,
        endedAtMs: undefined,
      });
      return;
    }
    if (generation !== before.metadata.generation) known.specChanges += 1;
    if (stringifyJson(object.status ?? null) === stringifyJson(before.status ?? null)) return;
    known.statuses += 1;
    known.writtenAtMs = nowMs;
    const { finishedAt } = object.status as WorkflowStatus;
    known.stuckPools += Number(isNewlyStuck(object, before));
    known.endedAtMs = finishedAt === undefined ? undefined : (known.endedAtMs ?? nowMs);
  }
}

function isNewlyStuck(object: StoredObject, before: StoredObject): boolean {
  const [is, was] = [object, before].map(({ status }) => (status as WorkflowStatus | undefined)?.stuckPool);
  return is !== undefined && is !== was;
}
