import { limits } from '#core/base/limits.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { WorldContext } from '../../world-context.ts';
import { operatorAffectingFaults } from '../aftermath.ts';
import type { WorkflowCase } from '../workflow-case.ts';

/** How long a status that is due may take to reach the API server. */
const writeDelayMs = 2_000;

/** Checks invariant P22: the progress that running tasks report appears in their Workflow's status within 30 s. */
export class ProgressChecker {
  readonly #world: WorldContext;
  /**
   * By the UID of a Workflow: the number of writes of its status, and when one of its tasks first reported progress
   * after the last of them.
   */
  readonly #unshown = new Map<string, { readonly writes: number; readonly sinceMs: number }>();

  constructor(world: WorldContext) {
    this.#world = world;
  }

  /** Call it before the tasks with these ids report new progress. */
  beforeReports(ids: readonly string[]): void {
    const { oracle, timeline } = this.#world;
    const reporting = new Set(ids.flatMap((id) => this.#workflowOf(id) ?? []));
    for (const workflow of oracle.cases) {
      const { uid } = workflow;
      const writes = oracle.writes.of(uid)?.statuses ?? 0;
      const known = this.#unshown.get(uid);
      if (!reporting.has(workflow)) this.#unshown.delete(uid);
      else if (known?.writes !== writes) this.#unshown.set(uid, { writes, sinceMs: timeline.nowMs });
      else this.#check(workflow, known.sinceMs);
    }
  }

  #check({ key }: WorkflowCase, sinceMs: number): void {
    const { oracle, timeline } = this.#world;
    const isInTime = timeline.nowMs - sinceMs <= limits.reportSeconds * 1_000 + writeDelayMs;
    const why = (): string => `${key}: what its tasks told at ${sinceMs} ms is not shown yet`;
    oracle.assert('P22', isInTime, why, { LateAfterFault: oracle.aftermath.isActive(operatorAffectingFaults) });
  }

  /**
   * Ignores handlers, because the status shows only their state. A task that ignores its revoke may outlast its
   * Workflow, and then no status is left to show its progress.
   */
  #workflowOf(id: string): WorkflowCase | undefined {
    const fields = decodeTaskId(id);
    const workflow = fields && this.#world.oracle.caseOf(fields.run48);
    if (workflow?.isDeleted === true) return undefined;
    return workflow?.plan.steps[fields?.step ?? -1]?.role === 'Member' ? workflow : undefined;
  }
}
