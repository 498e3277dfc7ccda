// Tracks for each namespace whether its past runs reach the archive in PostgreSQL, and counts those that are lost, for
// the log, the metrics and `kubectl arpeggio doctor`.
import { defined } from '#core/base/defined.ts';
import { secondsTimeOf } from '#core/base/iso-date.ts';
import type { Log } from '#core/base/log.ts';
import { truncateText } from '#core/base/truncate.ts';
import { lostRunsKeptDays, type HistoryHealth } from '#core/runs/history/history-health.ts';
import type { SetGauge } from '#core/reports/telemetry/cluster-gauges.ts';
import type { Telemetry } from '#core/reports/telemetry/telemetry.ts';

/** What one pass of the job `copyPastRuns` found in a namespace. */
export interface ArchiveReading {
  readonly waiting: number;
  /** The number of lost runs that Redis has counted. */
  readonly lost: number;
  readonly problem: string | undefined;
}

/** After this time the archive is taken to be down, and its backlog must not fill Redis. */
const outageAfterMs = 60_000;
const logIntervalMs = 60_000;
const maxProblemCharacters = 400;

export interface HistoryMonitorDeps {
  readonly log: Log;
  readonly nowMs: () => number;
  readonly telemetry?: Telemetry | undefined;
}

export class HistoryMonitor {
  readonly #deps: HistoryMonitorDeps;
  #archive = new Map<string, ArchiveReading & { readonly failingSinceMs: number | undefined }>();
  /** The lost runs that Redis has not counted, because they never reached it or it lost its data. */
  readonly #unrecorded = new Map<string, { readonly runs: number; readonly atMs: number }>();
  #loggedAtMs = -Infinity;

  constructor(deps: HistoryMonitorDeps) {
    this.#deps = deps;
  }

  /** Replaces the readings of all namespaces. */
  recordArchive(readings: ReadonlyMap<string, ArchiveReading>): void {
    const before = this.#archive;
    this.#archive = new Map();
    for (const [namespace, reading] of readings) {
      const sinceMs = before.get(namespace)?.failingSinceMs ?? this.#deps.nowMs();
      this.#archive.set(namespace, { ...reading, failingSinceMs: reading.problem === undefined ? undefined : sinceMs });
    }
  }

  isArchiveDown(namespace: string): boolean {
    return this.#deps.nowMs() - (this.#archive.get(namespace)?.failingSinceMs ?? Infinity) > outageAfterMs;
  }

  /** Redis has deleted runs that were still to be copied. */
  recordDropped(namespace: string, runs: number): void {
    if (runs > 0) this.#report(namespace, runs, 'past runs were dropped from Redis before PostgreSQL had them');
  }

  recordVanished(namespace: string, runs: number): void {
    this.#remember(namespace, runs);
    this.#report(namespace, runs, 'Redis has lost past runs before PostgreSQL had them');
  }

  recordUnrecorded(namespace: string, runs: number): void {
    this.#remember(namespace, runs);
    this.#report(namespace, runs, 'runs have ended, but could not be recorded in the run history');
  }

  /** Undefined if there is no archive and nothing was lost. */
  healthOf(namespace: string): HistoryHealth | undefined {
    const reading = this.#archive.get(namespace);
    const found = this.#unrecorded.get(namespace);
    const unrecorded = found === undefined || this.#isOld(found.atMs) ? 0 : found.runs;
    if (reading === undefined) return unrecorded === 0 ? undefined : { lost: unrecorded };
    const { waiting, lost, problem = '', failingSinceMs } = reading;
    const message = truncateText(problem, maxProblemCharacters);
    const failure = failingSinceMs === undefined ? undefined : { message, since: secondsTimeOf(failingSinceMs) };
    return { archive: { waiting, ...defined({ failure }) }, lost: lost + unrecorded };
  }

  setGauges(set: SetGauge): void {
    for (const [namespace, { waiting, problem }] of this.#archive) {
      set('arpeggio_history_archive_up', { namespace }, Number(problem === undefined));
      set('arpeggio_history_archive_waiting_runs', { namespace }, waiting);
    }
  }

  #remember(namespace: string, runs: number): void {
    const atMs = this.#deps.nowMs();
    for (const [key, lost] of this.#unrecorded) if (this.#isOld(lost.atMs)) this.#unrecorded.delete(key);
    this.#unrecorded.set(namespace, { runs: runs + (this.#unrecorded.get(namespace)?.runs ?? 0), atMs });
  }

  #isOld(atMs: number): boolean {
    return this.#deps.nowMs() - atMs > lostRunsKeptDays * 86_400_000;
  }

  /** During an outage each ended run may drop another, so the log gets one line a minute. */
  #report(namespace: string, runs: number, message: string): void {
    const { log, nowMs, telemetry } = this.#deps;
    telemetry?.pastRunsLost(namespace, runs);
    if (nowMs() - this.#loggedAtMs < logIntervalMs) return;
    this.#loggedAtMs = nowMs();
    log.warn({ namespace, lost: runs }, `${message}; arpeggio_history_lost_runs_total counts them`);
  }
}
