// The UTC offsets and daylight saving changes of a named time zone, for evaluating cron expressions. They come from
// Node's `Intl` database and are cached per day.

const dayMs = 86_400_000;

/** A moment at which the clocks of a zone are set forward or back. */
export interface ClockChange {
  /** The first moment with the new offset. */
  readonly atMs: number;
  /** Positive if the clocks skip times, negative if they repeat times. */
  readonly byMs: number;
}

/** One time zone. Assumes that no zone changes its clocks twice in a day. */
export class TimeZone {
  static readonly #known = new Map<string, TimeZone>();
  readonly #format: Intl.DateTimeFormat;
  /**
   * Caches, because `Intl` is slow. Keyed by days since 1970: the offset at midnight UTC, and the clock change before
   * the next midnight.
   */
  readonly #midnights = new Map<number, number>();
  readonly #changes = new Map<number, ClockChange>();

  private constructor(name: string) {
    this.#format = new Intl.DateTimeFormat('en-US', { timeZone: name, timeZoneName: 'longOffset' });
  }

  /** Undefined if there is no such zone. */
  static named(name: string): TimeZone | undefined {
    const key = name.toLowerCase();
    try {
      const zone = TimeZone.#known.get(key) ?? new TimeZone(name);
      TimeZone.#known.set(key, zone);
      return zone;
    } catch {
      return undefined;
    }
  }

  /** Returns local time minus UTC at this moment. */
  offsetMsAt(ms: number): number {
    const day = Math.floor(ms / dayMs);
    const change = this.#changeOn(day);
    return this.#atMidnight(day) + (change !== undefined && change.atMs <= ms ? change.byMs : 0);
  }

  /** Returns the first clock change after `afterMs`, up to and including `throughMs`. */
  changeIn(afterMs: number, throughMs: number): ClockChange | undefined {
    for (let day = Math.floor(afterMs / dayMs); day * dayMs < throughMs; day += 1) {
      const change = this.#changeOn(day);
      if (change !== undefined && change.atMs > afterMs && change.atMs <= throughMs) return change;
    }
    return undefined;
  }

  #changeOn(day: number): ClockChange | undefined {
    const before = this.#atMidnight(day);
    const byMs = this.#atMidnight(day + 1) - before;
    if (byMs === 0) return undefined;
    const change = this.#changes.get(day) ?? { atMs: this.#endOf(before, day), byMs };
    this.#changes.set(day, change);
    return change;
  }

  /** Finds by bisection the first second of the day that no longer has this offset. */
  #endOf(offsetMs: number, day: number): number {
    let low = day * 86_400;
    let high = (day + 1) * 86_400;
    while (high - low > 1) {
      const middle = Math.floor((low + high) / 2);
      if (this.#queryOffset(middle * 1_000) === offsetMs) low = middle;
      else high = middle;
    }
    return high * 1_000;
  }

  #atMidnight(day: number): number {
    const known = this.#midnights.get(day);
    if (known !== undefined) return known;
    const offsetMs = this.#queryOffset(day * dayMs);
    this.#midnights.set(day, offsetMs);
    return offsetMs;
  }

  #queryOffset(ms: number): number {
    const [, sign, hours = 0, minutes = 0, seconds = 0] =
      /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(this.#format.format(ms)) ?? [];
    const size = (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds)) * 1_000;
    return sign === '-' ? -size : size;
  }
}
