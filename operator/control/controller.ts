// The generic reconcile loop that all of the operator's controllers share, as in controller-runtime: a work queue of
// object keys, with retries, delayed requeues and metrics.
import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import { noTelemetry, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import { processTimers } from '#io/process-timers.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { nameOf } from '#io/kube/object.ts';
import { eventLoopSlice } from '#io/time-slice.ts';
import { allNamespaces, type Partition } from '../partitions/partition.ts';
import type { Leadership } from './leadership.ts';
import { WorkQueue } from './work-queue.ts';

/** When to reconcile the key again even if nothing changes. */
export interface Requeue {
  readonly requeueAfterMs?: number;
}

/** Makes the cluster match one object at a time. A key is `namespace/name`; the object may no longer exist. */
export interface Controller {
  readonly name: string;
  /** Whether it also runs while the leader is cut off from the API server. Default: its objects wait. */
  readonly runsWhileCutOff?: boolean;
  /**
   * Reconciles one object. It may be called at any time and any number of times, but never twice at once for one key.
   * After a rejection the key is reconciled again. `signal` aborts when the operator may no longer act.
   */
  reconcile(key: string, signal: AbortSignal): Promise<Requeue | undefined>;
}

export interface RunningController {
  /** Queues the object for reconciliation. Cheap and idempotent. */
  enqueue(key: string): void;
  /** Starts no further reconciliation. Resolves when the current ones have ended. */
  close(): Promise<void>;
}

/** A running controller that also exposes the statistics of its work queue. */
export interface ControllerLoop extends RunningController {
  /** How many objects wait to be reconciled, and how many are being reconciled. */
  readonly size: WorkQueue['size'];
  readonly oldestWaitMs: number;
}

export interface ControllerOptions {
  readonly concurrency: number;
  readonly log: Log;
  readonly signal: AbortSignal;
  /** This operator's partition. Keys of other namespaces are skipped. Default: all namespaces. */
  readonly partition?: Partition | undefined;
  /** Default: the leader is never cut off. */
  readonly leadership?: Pick<Leadership, 'isCertain' | 'onChange'>;
  /** Default: the timers of the process. */
  readonly timers?: Timers;
  /** Default: no metrics are recorded. */
  readonly telemetry?: Telemetry | undefined;
}

/** Runs a controller until it is closed. A failure with one object does not affect the others. */
export function runController(controller: Controller, options: ControllerOptions): ControllerLoop {
  const { concurrency, log, signal, partition = allNamespaces, timers = processTimers, leadership } = options;
  /** The keys that wait for the API server. They are retried as soon as it is back, without a backoff. */
  const postponed = new Set<string>();
  const unsubscribe = leadership?.onChange(() => {
    if (!leadership.isCertain()) return;
    const keys = [...postponed];
    postponed.clear();
    for (const key of keys) queue.add(key);
  });
  const queue = new WorkQueue({
    concurrency,
    timers,
    // Time slicing applies only with real timers, because work takes no time on a simulated clock.
    ...(timers === processTimers ? { slice: eventLoopSlice() } : {}),
    work: async (key) => {
      if (signal.aborted || !partition.has(nameOf(key).namespace)) return;
      const next = await reconcile(controller, key, options);
      if (next === 'Postponed') postponed.add(key);
      else if (next?.requeueAfterMs !== undefined) queue.addAfter(key, next.requeueAfterMs);
    },
    onFailure: (key, error, { failures, waitMs }) => {
      if (signal.aborted) return;
      const fields = { controller: controller.name, key, failures, waitMs, err: error };
      // A conflict means that somebody changed the object first. The controller reads it again, so no warning is
      // needed.
      if (isKubeError(error, 'Conflict')) log.debug(fields, 'the object was modified concurrently; reconciling again');
      else log.warn(fields, 'reconcile failed; trying again');
    },
  });
  return {
    get size() {
      return queue.size;
    },
    get oldestWaitMs() {
      return queue.oldestWaitMs;
    },
    enqueue: (key) => queue.add(key),
    close: () => {
      unsubscribe?.();
      return queue.close();
    },
  };
}

async function reconcile(
  controller: Controller,
  key: string,
  { signal, leadership, timers = processTimers, telemetry = noTelemetry }: ControllerOptions,
): Promise<Requeue | 'Postponed' | undefined> {
  const isCutOff = (): boolean => leadership?.isCertain() === false;
  if (isCutOff() && controller.runsWhileCutOff !== true) return 'Postponed';
  const begunAtMs = timers.nowMs();
  let outcome: 'done' | 'failed' = 'done';
  try {
    return await controller.reconcile(key, signal);
  } catch (error) {
    if (isCutOff() && isKubeError(error, 'Unreachable')) return 'Postponed';
    // A conflict is routine: the object changed in the meantime. It must not count towards the alert on failed
    // reconciliations.
    if (!isKubeError(error, 'Conflict')) outcome = 'failed';
    throw error;
  } finally {
    telemetry.reconciled(controller.name, outcome, (timers.nowMs() - begunAtMs) / 1_000);
  }
}
