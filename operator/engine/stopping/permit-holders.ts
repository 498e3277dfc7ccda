// Tracks the runs of one engine that hold a permit of a `spec.limit`, for as long as they are in the run registry. When
// the Workflow of such a run is deleted, the run stays registered until its tasks have stopped. So this operator and the
// next one know that its permit is still in use.
import { errorText } from '#core/base/error-text.ts';
import { parsePermit, type Permit } from '#core/runs/workflow/admission/limit-queue.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { revokeIntervalMs, stopGraceMs } from './cancellation.ts';
import { selectUnstopped } from './unstopped-tasks.ts';
import { stopMessages, type SentTask } from './withdraw.ts';

const pollIntervalMs = 250;

export interface PermitHolder extends Permit {
  readonly uid: string;
}

/** A run without a Workflow, whose tasks were just asked to stop. */
export interface StoppingRun {
  readonly key: RunKey;
  readonly tasks: readonly SentTask[];
  /** The queues in which their messages may be, by their names on the wire. */
  readonly queues: readonly string[];
  /** False if the run must stay registered afterwards, because of its outbox. */
  readonly mayEnd: boolean;
}

type Ports = Pick<RunPorts, 'store' | 'results' | 'broker' | 'clock' | 'log'>;

export class PermitHolders {
  readonly #ports: Ports;
  readonly #byUid = new Map<string, PermitHolder>();
  readonly #byLimit = new Map<string, Set<PermitHolder>>();
  readonly #stopping = new Map<string, StoppingRun>();
  #loading: Promise<void> | undefined;
  #isClosed = false;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** `permit` is as in the run's head. Does nothing without one. */
  add(uid: string, permit: string | undefined): void {
    if (permit === undefined || this.#byUid.has(uid)) return;
    const holder = { uid, ...parsePermit(permit) };
    this.#byUid.set(uid, holder);
    this.#byLimit.set(holder.limitId, (this.#byLimit.get(holder.limitId) ?? new Set()).add(holder));
  }

  remove(uid: string): void {
    const holder = this.#byUid.get(uid);
    if (holder === undefined) return;
    this.#byUid.delete(uid);
    const others = this.#byLimit.get(holder.limitId);
    others?.delete(holder);
    if (others?.size === 0) this.#byLimit.delete(holder.limitId);
  }

  /**
   * The holders of a limit. The first call reads the permits of `notResumed`, the runs of an earlier engine. Throws
   * `RunStoreUnavailable`.
   */
  async list(limitId: string, notResumed: ReadonlySet<string>): Promise<readonly PermitHolder[]> {
    this.#loading ??= this.#load(notResumed).catch((error: unknown) => {
      this.#loading = undefined;
      throw error;
    });
    await this.#loading;
    return [...(this.#byLimit.get(limitId) ?? [])];
  }

  isStopping(uid: string): boolean {
    return this.#stopping.has(uid);
  }

  /** Frees the run's permit and ends the run once its tasks have stopped, or after the grace period of a cancel. */
  endWhenStopped(run: StoppingRun, permit: string): void {
    const { uid } = run.key;
    if (this.#isClosed || this.#stopping.has(uid)) return;
    this.add(uid, permit);
    this.#stopping.set(uid, run);
    void this.#awaitStop(run).then(() => this.#end(run));
  }

  /** Undoes `endWhenStopped`, for a run that continues after all. */
  keep(uid: string): void {
    if (this.#stopping.delete(uid)) this.remove(uid);
  }

  /** Stopping runs stay registered, and the next engine starts their grace period again. */
  close(): void {
    this.#isClosed = true;
    this.#stopping.clear();
  }

  async #load(notResumed: ReadonlySet<string>): Promise<void> {
    const uids = [...notResumed];
    const permits = uids.length === 0 ? [] : await this.#ports.store.permits(uids);
    for (const [at, uid] of uids.entries()) if (notResumed.has(uid)) this.add(uid, permits[at]);
  }

  async #awaitStop(run: StoppingRun): Promise<void> {
    const { clock } = this.#ports;
    const sinceMs = clock.nowMs();
    let tasks = run.tasks;
    let revokedAtMs = sinceMs;
    while (tasks.length > 0 && clock.nowMs() - sinceMs < stopGraceMs) {
      await this.#pause(pollIntervalMs);
      if (!this.#isCurrent(run)) return;
      tasks = await selectUnstopped(tasks, clock.nowMs() - sinceMs, this.#ports);
      if (clock.nowMs() - revokedAtMs < revokeIntervalMs || !this.#isCurrent(run)) continue;
      revokedAtMs = clock.nowMs();
      ({ running: tasks } = await stopMessages(tasks, run.queues, this.#ports));
    }
    if (tasks.length > 0)
      this.#ports.log.warn(
        { workflow: run.key.uid, tasks: tasks.length },
        'tasks of a deleted Workflow did not stop within the grace period; the next run of its limit may overlap them',
      );
  }

  async #end(run: StoppingRun): Promise<void> {
    const { store, log } = this.#ports;
    while (this.#isCurrent(run)) {
      this.remove(run.key.uid);
      try {
        if (run.mayEnd) await store.end(run.key);
        if (this.#isCurrent(run)) this.#stopping.delete(run.key.uid);
      } catch (error) {
        log.warn(
          { workflow: run.key.uid, error: errorText(error) },
          'could not end the run of a deleted Workflow; trying again',
        );
        await this.#pause(revokeIntervalMs);
      }
    }
  }

  #isCurrent(run: StoppingRun): boolean {
    return this.#stopping.get(run.key.uid) === run;
  }

  #pause(ms: number): Promise<void> {
    return new Promise((resolve) => void this.#ports.clock.after(ms, resolve));
  }
}
