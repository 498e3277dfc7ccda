// An in-memory counter for Celery's native chords in the simulation. Like the scripts of
// `io/results/redis/redis-chord-counter.ts`, it counts the members that have ended, and lets exactly one reporter send
// the body.
import type { ChordReport } from '#io/results/redis/redis-chord-counter.ts';

/** If the reporter that claimed the body dies, another report can claim it after this time. */
const CLAIM_MS = 21_000;

interface Chord {
  size?: number;
  claimedUntilMs?: number;
  isDone?: boolean;
  readonly reports: Map<string, ChordReport>;
}

export class FakeChords {
  readonly #chords = new Map<string, Chord>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  expect(groupId: string, size: number): void {
    this.#chords.set(groupId, { size, reports: this.#chord(groupId).reports });
  }

  /** `Last`: this reporter has to send the body. `Claimed`: another one is doing that. */
  report(report: ChordReport): 'Counted' | 'Last' | 'Claimed' {
    const chord = this.#chord(report.groupId);
    if (chord.isDone === true) return 'Counted';
    if (!chord.reports.has(report.taskId)) chord.reports.set(report.taskId, report);
    if (chord.reports.size !== chord.size) return 'Counted';
    if (this.#nowMs() < (chord.claimedUntilMs ?? 0)) return 'Claimed';
    chord.claimedUntilMs = this.#nowMs() + CLAIM_MS;
    return 'Last';
  }

  entries(groupId: string): readonly string[] {
    const reports = [...this.#chord(groupId).reports.values()];
    return reports.sort((one, other) => Number(one.index) - Number(other.index)).map(({ entry }) => entry);
  }

  finish(groupId: string): void {
    this.#chords.set(groupId, { isDone: true, reports: new Map() });
  }

  #chord(groupId: string): Chord {
    const chord = this.#chords.get(groupId) ?? { reports: new Map() };
    this.#chords.set(groupId, chord);
    return chord;
  }
}
