/** How much memory the runs of one operator may take. */
export interface RunRoom {
  readonly allBytes: number;
  /** A line whose runs take less may begin more beyond `allBytes`, so that a flood stops only its own line. */
  readonly floorBytes: number;
  /** The most that the floors of all lines add up to. */
  readonly floorsBytes: number;
}

/** Node gives its heap half of the container's memory. `copiesBytes`: what the copies of all Workflows take of that. */
export function runRoomOf(memoryBytes: number, copiesBytes: number): RunRoom {
  return {
    allBytes: (memoryBytes * 3) / 8 - copiesBytes,
    floorBytes: memoryBytes / 512,
    floorsBytes: memoryBytes / 32,
  };
}

export interface Claim {
  /** The runs of one line begin in the order in which they asked. */
  readonly line: string;
  readonly bytes: number;
}

/**
 * Decides which runs may begin. A run is admitted while any room is left, whatever its own size, so that small runs
 * cannot keep a large one waiting.
 */
export class RunAdmission {
  readonly #room: () => RunRoom;
  readonly #claims = new Map<string, Claim>();
  readonly #waiting = new Map<string, Map<string, Claim>>();
  readonly #heldByLine = new Map<string, number>();
  #heldBytes = 0;
  #floorsBytes = 0;

  constructor(room: () => RunRoom) {
    this.#room = room;
  }

  isAdmitted(key: string): boolean {
    const claim = this.#claims.get(key);
    return claim !== undefined && this.#waiting.get(claim.line)?.has(key) !== true;
  }

  /** Puts a run at the end of its line, unless it stands there or was admitted. */
  ask(key: string, claim: Claim): void {
    if (this.isAdmitted(key) || this.#claims.get(key)?.line === claim.line) return;
    this.release(key);
    this.#claims.set(key, claim);
    this.#waiting.set(claim.line, (this.#waiting.get(claim.line) ?? new Map<string, Claim>()).set(key, claim));
  }

  /** Counts a run with its present size, whether there is room or not. It stays in the line that admitted it. */
  hold(key: string, claim: Claim): void {
    const { line } = (this.isAdmitted(key) ? this.#claims.get(key) : undefined) ?? claim;
    this.release(key);
    this.#claims.set(key, { line, bytes: claim.bytes });
    this.#count(line, claim.bytes);
  }

  /** Frees the room of a run, or its place in its line. */
  release(key: string): void {
    const claim = this.#claims.get(key);
    if (claim === undefined) return;
    this.#claims.delete(key);
    const waiting = this.#waiting.get(claim.line);
    if (waiting?.delete(key) !== true) this.#count(claim.line, -claim.bytes);
    else if (waiting.size === 0) this.#waiting.delete(claim.line);
  }

  /** Admits as many runs as there is room for, and returns them. */
  admit(): readonly string[] {
    const admitted: string[] = [];
    for (let next = this.#next(); next !== undefined; next = this.#next()) {
      this.hold(...next);
      admitted.push(next[0]);
    }
    return admitted;
  }

  /** The first run of the line that holds least, if there is room for it. */
  #next(): readonly [string, Claim] | undefined {
    let least: { readonly bytes: number; readonly runs: ReadonlyMap<string, Claim> } | undefined;
    for (const [line, runs] of this.#waiting) {
      const bytes = this.#heldByLine.get(line) ?? 0;
      if (least === undefined || bytes < least.bytes) least = { bytes, runs };
    }
    if (least === undefined) return undefined;
    const { allBytes, floorBytes, floorsBytes } = this.#room();
    const hasRoom = this.#heldBytes < allBytes || (least.bytes < floorBytes && this.#floorsBytes < floorsBytes);
    // The runs that hold all the room may be waiting for one of an idle line.
    return hasRoom || least.bytes === 0 ? least.runs.entries().next().value : undefined;
  }

  #count(line: string, bytes: number): void {
    const { floorBytes } = this.#room();
    const before = this.#heldByLine.get(line) ?? 0;
    this.#heldBytes += bytes;
    this.#floorsBytes += Math.min(before + bytes, floorBytes) - Math.min(before, floorBytes);
    if (before + bytes > 0) this.#heldByLine.set(line, before + bytes);
    else this.#heldByLine.delete(line);
  }
}
