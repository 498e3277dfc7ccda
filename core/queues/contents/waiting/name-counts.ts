// Counts the waiting tasks of a queue by task name, so that the data API can say what is ahead of a task, such as
// "5,000 resize, 799 email".

/** How many tasks have one name. */
export interface NameCount {
  readonly task: string;
  readonly count: number;
}

/** Further names are not counted. The limit is needed because names may contain ids. */
const MAX_NAMES = 200;
/** The number of names that are shown to users. */
const SHOWN_NAMES = 5;

/** Counts tasks by name. */
export class NameCounts {
  readonly #counts = new Map<string, number>();

  constructor(counts: readonly NameCount[] = []) {
    for (const { task, count } of counts) this.add(task, count);
  }

  static sumOf(all: readonly NameCounts[]): NameCounts {
    const sum = new NameCounts();
    for (const each of all) for (const [task, count] of each.#counts) sum.add(task, count);
    return sum;
  }

  add(task: string, count = 1): void {
    const before = this.#counts.get(task);
    if (before !== undefined || this.#counts.size < MAX_NAMES) this.#counts.set(task, (before ?? 0) + count);
  }

  countOf(task: string): number {
    return this.#counts.get(task) ?? 0;
  }

  /**
   * Returns the most common names that fit into this number of characters of JSON, in the order in which they were
   * first seen.
   */
  topWithin(characters: number): readonly NameCount[] {
    let remaining = characters;
    const all = this.#all();
    const kept = new Set(mostCommonFirst(all).filter(({ task }) => (remaining -= task.length + 30) >= 0));
    return all.filter((each) => kept.has(each));
  }

  /**
   * Returns the most common names among `tasks` tasks. If more than that were counted, workers have taken some since,
   * most likely those with the names that were seen first.
   */
  topNames(tasks = Infinity): readonly NameCount[] {
    const all = this.#all();
    let taken = Math.max(0, all.reduce((sum, { count }) => sum + count, 0) - tasks);
    const remaining = all.map(({ task, count }) => {
      const removed = Math.min(taken, count);
      taken -= removed;
      return { task, count: count - removed };
    });
    return mostCommonFirst(remaining.filter(({ count }) => count > 0)).slice(0, SHOWN_NAMES);
  }

  #all(): readonly NameCount[] {
    return [...this.#counts].map(([task, count]) => ({ task, count }));
  }
}

function mostCommonFirst(counts: readonly NameCount[]): readonly NameCount[] {
  return counts.toSorted((one, other) => other.count - one.count);
}
