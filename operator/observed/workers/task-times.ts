// Tracks the mean task duration of each WorkerPool from its workers' reports, for autoscaling with `targetWait`,
// `startAhead` or the adaptive policy.
import { parseDurationMs } from '#core/base/duration.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  addWork,
  meanTaskMs,
  workOfCalls,
  workSince,
  type WorkDone,
  type WorkReport,
} from '#core/pools/scaling/task-time.ts';
import { noTelemetry, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { WorkerLease } from '#io/brokers/broker-depths.ts';
import { keyOf, nameOf } from '#io/kube/object.ts';
import { connectionKeyOf } from '../../connections/connection-state.ts';
import type { Depths } from '../../maintenance/depths/depths.ts';
import { podUidGroup, poolKeyOf, type Reflectors } from '../reflectors.ts';

type Reports = ReadonlyMap<string, WorkReport>;

/**
 * Each worker reports totals since it started, so a new leader learns the mean from the first reading. A pool without
 * workers uses the value in its latest scaling decision.
 */
export class TaskTimes {
  readonly #pods: Pick<Reflectors['pods'], 'group'>;
  readonly #done = new Map<string, WorkDone>();
  readonly #totals = new Map<string, WorkDone>();
  /** What each pod reported last, by connection. */
  readonly #reports = new Map<string, Reports>();
  readonly #telemetry: Telemetry;
  readonly #unsubscribe: () => void;

  constructor(
    depths: Pick<Depths, 'subscribe'>,
    { pods }: { readonly pods: Pick<Reflectors['pods'], 'group'> },
    telemetry: Telemetry = noTelemetry,
  ) {
    this.#pods = pods;
    this.#telemetry = telemetry;
    this.#unsubscribe = depths.subscribe(({ ref, reading }) => {
      if (reading !== undefined) this.#onLeases(connectionKeyOf(ref), reading.leases);
    });
  }

  /** The mean duration in milliseconds. Undefined if no task of the pool was ever seen to end. */
  meanOf(pool: WorkerPool): number | undefined {
    const { taskTime } = pool.status?.lastDecision?.inputs ?? {};
    return meanTaskMs(this.#done.get(keyOf(pool))) ?? (taskTime === undefined ? undefined : parseDurationMs(taskTime));
  }

  /** The work that the pool's workers have reported since this operator's first reading. */
  totalOf(poolKey: string): WorkDone {
    return this.#totals.get(poolKey) ?? { ended: 0, workedMs: 0 };
  }

  forget(poolKey: string): void {
    this.#totals.delete(poolKey);
    this.#done.delete(poolKey);
  }

  close(): void {
    this.#unsubscribe();
  }

  #onLeases(connection: string, leases: readonly WorkerLease[]): void {
    const before = this.#reports.get(connection);
    // Keep the last report of every pod that exists. A worker that misses one reading would otherwise have its totals
    // counted again.
    const reports = new Map([...(before ?? [])].filter(([podUid]) => this.#pods.group(podUidGroup(podUid)).length > 0));
    for (const { podUid, done } of leases) {
      const [pod] = this.#pods.group(podUidGroup(podUid));
      if (done === undefined || pod === undefined) continue;
      reports.set(podUid, done);
      const last = before?.get(podUid);
      const newWork = workSince(last && workOfCalls(last), workOfCalls(done));
      const key = poolKeyOf(pod);
      if (newWork.workedMs <= 0 && newWork.ended <= 0) continue;
      this.#done.set(key, addWork(this.#done.get(key), newWork));
      // The first reading includes work that earlier leaders have already counted in the metrics.
      if (before === undefined) continue;
      this.#telemetry.workDone(nameOf(key), workSince(last, done));
      const { ended, workedMs } = this.totalOf(key);
      this.#totals.set(key, { ended: ended + newWork.ended, workedMs: workedMs + newWork.workedMs });
    }
    this.#reports.set(connection, reports);
  }
}
