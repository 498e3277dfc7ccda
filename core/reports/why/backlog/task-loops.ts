// Follows the parent ids of attempts, to find a task that sends itself more than once, directly or through one other
// task. Such a loop has more tasks in each generation. A chain has one in each, and a fan-out has few generations.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';

/** The attempts of one task that descend from one of them. */
interface Family {
  /** The sizes of the latest generations. The last one is incomplete. */
  readonly sizes: number[];
  deepest: number;
  deepenedAtMs: number;
}

interface Member {
  readonly task: string;
  readonly family: Family;
  readonly generation: number;
}

type Lineage = readonly [own: Member, parent: Member | undefined];

export interface TaskLoop {
  readonly generations: number;
  /** The sizes of the last two complete generations. */
  readonly sizes: readonly [before: number, latest: number];
  /** Without a further generation by this time, the recursion has an end. */
  readonly untilMs: number;
}

/** A loop has grown by `minGrowth` between each two of so many complete generations. */
const comparedGenerations = 4;
const minGrowth = 1.4;
const maxMembers = 10_000;
/** For how long the depth of a recursion is remembered after a family last reached it. */
const depthTtlMs = 600_000;

export class TaskLoops {
  /** By task id. The older map is dropped when the newer one is full. */
  #newer = new Map<string, Lineage>();
  #older = new Map<string, Lineage>();
  readonly #loops = new Map<string, TaskLoop & { reachedAtMs: number }>();

  /** By task name. */
  get loops(): ReadonlyMap<string, TaskLoop> {
    return this.#loops;
  }

  add(task: string, { id, parentId, retries }: EndedAttempt, atMs: number): void {
    if (parentId === undefined || retries > 0) return;
    const ancestors = this.#newer.get(parentId) ?? this.#older.get(parentId);
    const sender = ancestors?.find((each) => each?.task === task);
    const member = sender === undefined ? founderOf(task, atMs) : this.#childOf(sender, atMs);
    if (this.#newer.size >= maxMembers) {
      this.#older = this.#newer;
      this.#newer = new Map<string, Lineage>();
    }
    this.#newer.set(id, [member, ancestors?.[0]]);
  }

  prune(nowMs: number): void {
    for (const [task, { untilMs, reachedAtMs }] of this.#loops)
      if (nowMs > Math.max(untilMs, reachedAtMs + depthTtlMs)) this.#loops.delete(task);
  }

  #childOf({ task, family, generation: ofSender }: Member, atMs: number): Member {
    const { sizes } = family;
    const generation = ofSender + 1;
    if (generation > family.deepest) {
      if (hasGrown(sizes)) this.#record(task, family, atMs);
      if (sizes.push(0) > comparedGenerations) sizes.shift();
      family.deepest = generation;
      family.deepenedAtMs = atMs;
    }
    const at = sizes.length - 1 - (family.deepest - generation);
    if (at >= 0) sizes[at] = (sizes[at] ?? 0) + 1;
    return { task, family, generation };
  }

  #record(task: string, { sizes, deepest, deepenedAtMs }: Family, atMs: number): void {
    const known = this.#loops.get(task);
    const generations = deepest + 1;
    const [before = 1, latest = 1] = sizes.slice(-2);
    const untilMs = atMs + 60_000 + 2 * (latest / before) * (atMs - deepenedAtMs);
    // A recursion that is started again and again, and always ends at the same depth, is no loop.
    if (known === undefined || generations > known.generations)
      this.#loops.set(task, { generations, sizes: [before, latest], untilMs, reachedAtMs: atMs });
    else if (generations === known.generations) known.reachedAtMs = atMs;
  }
}

function founderOf(task: string, atMs: number): Member {
  return { task, family: { sizes: [1], deepest: 0, deepenedAtMs: atMs }, generation: 0 };
}

function hasGrown(sizes: readonly number[]): boolean {
  return sizes.length === comparedGenerations && sizes.every((size, at) => size >= minGrowth * (sizes[at - 1] ?? 0));
}
