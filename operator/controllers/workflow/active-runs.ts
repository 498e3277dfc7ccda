// Tracks the runs that the Workflow controller has started or resumed since this operator became the leader, and stops
// them when their Workflow ends, is deleted or is replaced by another of the same name.
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { LostStatus } from '#core/resources/workflow/workflow-status.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { ConnectionRef } from '../../connections/connection-state.ts';
import { queuesOf, wireNameOf } from '../../observed/task-queues.ts';
import type { RunDriver } from '../../engine/driver/run-driver.ts';
import { isStatusAhead } from '../../engine/recovery/recovery.ts';
import type { RunEngine } from '../../engine/run-engine.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { runFromStatus } from './run-from-status.ts';
import type { WorkflowStatusWriter } from './workflow-status-writer.ts';

/** A run that this operator has started or resumed in its current term. */
interface ActiveRun {
  readonly run: RunKey;
  /** The connection of the run's home. */
  readonly home: ConnectionRef;
  /** The data losses that status showed when the run was resumed. */
  readonly lost: LostStatus | undefined;
  /** Whether its Redis may have lost data that only a status newer than this operator's cached one records. */
  readonly mayHaveLostData: boolean;
}

type ActiveRunsDeps = Pick<ControllerDeps, 'connections' | 'engines' | 'reflectors' | 'history'> & {
  readonly writer: Pick<WorkflowStatusWriter, 'forget'>;
};

/** The active runs, and access to their drivers. */
export class ActiveRuns {
  readonly #deps: ActiveRunsDeps;
  /** By the key of the Workflow, because the UID of a deleted Workflow can no longer be looked up. */
  readonly #active = new Map<string, ActiveRun>();

  constructor(deps: ActiveRunsDeps) {
    this.#deps = deps;
  }

  track(key: string, active: ActiveRun): void {
    this.#active.set(key, active);
    this.#deps.engines.forgetRun(active.run.uid);
  }

  /** The data losses of the run before this term. */
  lostBefore(key: string): LostStatus | undefined {
    return this.#active.get(key)?.lost;
  }

  /**
   * Whether the run must wait for a status write, which succeeds only if this operator's cached Workflow is current.
   */
  needsWrite(key: string, driver: RunDriver): boolean {
    return !driver.isReleased && this.#active.get(key)?.mayHaveLostData === true;
  }

  /** The driver of a Workflow's run, with its engine. Undefined if no engine drives it. */
  driverOf(uid: string): { readonly driver: RunDriver; readonly engine: RunEngine } | undefined {
    for (const engine of this.#deps.engines.engines()) {
      const driver = engine.find(uid);
      if (driver !== undefined) return { driver, engine };
    }
    return undefined;
  }

  /**
   * Drops a run that was resumed from an outdated status, if the current status shows more progress. Redis may have
   * lost data, and the run must then be recovered from the newer checkpoint. Such a driver is never released, because
   * its first status write conflicts.
   */
  forgetIfOutdated(workflow: Workflow): void {
    const found = this.driverOf(runUidOf(workflow));
    if (found === undefined || found.driver.isReleased) return;
    if (isStatusAhead(runFromStatus(workflow), found.driver.run.remembered.head)) found.engine.forget(found.driver);
  }

  /** Stops driving the run of a Workflow that has ended. */
  async end(uid: string): Promise<void> {
    const found = this.driverOf(uid);
    if (found !== undefined) await found.engine.end(found.driver);
    this.#forget(uid);
  }

  /**
   * Withdraws the run of an earlier Workflow with this key, if that was deleted or replaced by another of the same
   * name.
   */
  async dropPredecessor(key: string, workflow: CachedWorkflow | undefined): Promise<void> {
    const active = this.#active.get(key);
    const isDeletedOrReplaced =
      workflow === undefined ||
      runUidOf(workflow) !== active?.run.uid ||
      workflow.metadata.deletionTimestamp !== undefined;
    if (active === undefined || !isDeletedOrReplaced) return;
    const found = this.driverOf(active.run.uid);
    if (found === undefined) await this.#endWithoutDriver(active);
    else await found.engine.withdraw(found.driver);
    this.#forget(active.run.uid);
    this.#active.delete(key);
  }

  /**
   * Ends a run that no engine drives, because its connection was reopened and the new engine has not resumed the run.
   * An engine that has not opened yet finds such runs by itself.
   */
  async #endWithoutDriver({ run, home }: ActiveRun): Promise<void> {
    const { connections, engines, reflectors } = this.#deps;
    const state = connections.get(home);
    const opened = state.state === 'Ready' ? engines.get(state.connection) : undefined;
    if (opened === undefined || 'waiting' in opened) return;
    await opened.engine.endOrphan(run, queuesOf(reflectors, home).map(wireNameOf));
  }

  #forget(uid: string): void {
    this.#deps.writer.forget(uid);
    this.#deps.engines.forgetRun(uid);
    this.#deps.history.forget(uid);
  }
}
