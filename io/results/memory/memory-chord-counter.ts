// An in-memory `ChordCounter`, for local runs and tests.

interface Report {
  readonly groupId: string;
  readonly taskId: string;
  /** The member's position in the chord. Members with null come last. */
  readonly index: number | null;
  readonly entry: string;
}

interface Chord {
  members?: number;
  added: number;
  nesting?: string | undefined;
  isClaimed: boolean;
  readonly reports: Map<string, Report>;
}

/** Counts the members of Celery's native chords within one process. Only the first report of a member counts. */
export class MemoryChordCounter {
  readonly #chords = new Map<string, Chord>();

  expect(groupId: string, members: number, nesting?: string): Promise<void> {
    this.#chord(groupId).members = members;
    if (nesting !== undefined) this.nest(groupId, nesting);
    return Promise.resolve();
  }

  /** `nesting` is a Celery result tuple that says how the results are nested. */
  nest(groupId: string, nesting: string): void {
    this.#chord(groupId).nesting = nesting;
  }

  /** Like Celery's `add_to_chord`. */
  addMember(groupId: string): void {
    this.#chord(groupId).added += 1;
  }

  /** Resolves to a token for the one reporter that has to send the body. */
  report(report: Report): Promise<string | undefined> {
    const chord = this.#chord(report.groupId);
    const member = `${report.taskId}:${String(report.index)}`;
    if (!chord.reports.has(member)) chord.reports.set(member, report);
    const isComplete = chord.members !== undefined && chord.reports.size === chord.members + chord.added;
    if (!isComplete || chord.isClaimed) return Promise.resolve(undefined);
    chord.isClaimed = true;
    return Promise.resolve(member);
  }

  entries(groupId: string): Promise<readonly string[]> {
    const positionOf = ({ index }: Report): number => index ?? Number.MAX_SAFE_INTEGER;
    const reports = [...this.#chord(groupId).reports.values()].sort((a, b) => positionOf(a) - positionOf(b));
    return Promise.resolve(reports.map(({ entry }) => entry));
  }

  nesting(groupId: string): Promise<string | undefined> {
    return Promise.resolve(this.#chord(groupId).nesting);
  }

  finish(groupId: string): Promise<void> {
    this.#chords.delete(groupId);
    return Promise.resolve();
  }

  #chord(groupId: string): Chord {
    const chord = this.#chords.get(groupId) ?? { added: 0, isClaimed: false, reports: new Map<string, Report>() };
    this.#chords.set(groupId, chord);
    return chord;
  }
}
