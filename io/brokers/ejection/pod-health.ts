// Calls `report-health.lua`, which decides whether a pod is ejected, and defines what workers send and get.
import type { Redis } from 'ioredis';
import { redisScript } from '../../redis/redis-script.ts';
import { reportHealthLua } from '../lua-scripts.ts';

export interface HealthReporter {
  readonly prefix: string;
  /** `<namespace>:<name>`. */
  readonly pool: string;
  /** The pod's UID. */
  readonly pod: string;
  readonly incarnation: string;
  /** Whether the pool has `spec.undoFailingRelease`. */
  readonly pausesForVerdict?: boolean | undefined;
}

export interface ReportedFailure {
  readonly task: string;
  /** An id that all attempts of the call share. */
  readonly call: string;
  readonly errorType: string;
  readonly error: string;
  /** Whether the pool lists the error in `fatalErrors`. */
  readonly isFatal: boolean;
}

/** What has happened in a worker since its last report. */
export interface HealthReport {
  /** The tasks that have succeeded, each with the milliseconds since its latest successful attempt began. */
  readonly succeeded: Readonly<Record<string, number>>;
  /** The calls that have succeeded in a later attempt than their first. */
  readonly retried: readonly string[];
  /** A failure after those successes. */
  readonly failure?: ReportedFailure | undefined;
  /** The least time that a received call had left until its `expires`. */
  readonly expiresInMs?: number | undefined;
  readonly isBusy: boolean;
  /** The worker holds as many skipped calls as it may. */
  readonly skipsNoMore: boolean;
  /** The worker drains, so its siblings can no longer count on it. */
  readonly isStopping: boolean;
}

/**
 * - `Serve`: take tasks as usual.
 * - `SlowStart`: until the next report, run at most one task more than now.
 * - `Pause`: take no tasks, and report again soon.
 * - `Skip:<task>`: take tasks, but only hold the calls of this one. Any other verdict requeues them at the front.
 * - `Wait`: take no tasks, and requeue those that still arrive. The script has cordoned the pod.
 * - `Restart`: like `Wait`, and exit once no task runs.
 */
export type HealthVerdict = 'Serve' | 'SlowStart' | 'Pause' | `Skip:${string}` | 'Wait' | 'Restart';

const script = redisScript(reportHealthLua);

export async function reportHealth(
  client: Redis,
  worker: HealthReporter,
  report: HealthReport,
): Promise<HealthVerdict> {
  return (await script.run(client, [], [JSON.stringify(worker), JSON.stringify(report)])) as HealthVerdict;
}
