// Turns the records of a job into its steps: each task that has run, waits in a queue, or is named by the message of an
// earlier one, with the steps that come before it and the step that has sent it.
import { DisjointSets } from '#core/base/disjoint-sets.ts';
import { topologicalSort } from '#core/base/topological-sort.ts';
import type { Outline } from './canvas-links.ts';
import type { JobRecord } from './job-records.ts';

export interface JobStep {
  readonly id: string;
  /** 0, or how often a task with this id has replaced itself before. `Task.replace` passes the id on. */
  readonly generation: number;
  /** Empty for a replacement about which nothing is known yet. */
  task: string;
  /** Oldest first. Empty if the step was not sent yet, or is not recorded. */
  readonly records: JobRecord[];
  /** Celery sends the step when all these have succeeded. */
  readonly before: Set<JobStep>;
  readonly after: Set<JobStep>;
}

/** The steps that one call of `apply_async` or `replace` has created. */
export interface JobCanvas {
  /** Each step comes after those that it waits for. */
  readonly steps: readonly JobStep[];
  readonly sender: JobStep | undefined;
  readonly isReplacement: boolean;
}

/** How many senders above a task are searched for one that it replaces. */
const maxAncestors = 100;

/** Bounds the time and the memory of a lookup. Beyond this many steps, only those that have a record are added. */
const maxSteps = 30_000;

export class JobSteps {
  /** Whether steps that were not sent yet are left out, because the job has too many. */
  isTruncated = false;
  readonly all: readonly JobStep[];
  readonly canvases: readonly JobCanvas[];
  /** By id, and then by generation. */
  readonly #steps = new Map<string, JobStep[]>();
  readonly #canvasSets = new DisjointSets<JobStep | string>();

  constructor(records: readonly JobRecord[]) {
    for (const record of records) this.#addRecord(record);
    const recorded = [...this.#steps.values()].flat();
    for (const step of recorded) if (step.generation === 0) this.#addCanvasOf(step);
    for (const step of recorded) this.#joinParent(step);
    this.all = inOrder([...this.#steps.values()].flat());
    const byCanvas = Map.groupBy(this.all, (step) => this.#canvasSets.find(step));
    this.canvases = [...byCanvas.values()].map((steps) => this.#canvasOf(steps));
  }

  /** The steps that have or had this id, by generation. */
  withId(id: string): readonly JobStep[] {
    return this.#steps.get(id) ?? [];
  }

  #stepOf(id: string, generation: number): JobStep {
    const steps = this.#steps.getOrInsert(id, []);
    while (steps.length <= generation)
      steps.push({ id, generation: steps.length, task: '', records: [], before: new Set(), after: new Set() });
    return steps[generation] as JobStep;
  }

  #addRecord(record: JobRecord): void {
    const step = this.#stepOf(record.id, Math.max(0, this.withId(record.id).length - 1));
    step.task = record.task;
    step.records.push(record);
    if (record.state === 'Replaced') this.#stepOf(record.id, step.generation + 1);
  }

  /** A later generation inherits the successors of the first, so only the first is asked for them. */
  #addCanvasOf(step: JobStep): void {
    const record = step.records.findLast(({ canvas, isUnread }) => canvas !== undefined && isUnread !== true);
    const { next = [], groups = [] } = (record ?? step.records[0])?.canvas ?? {};
    const ends = this.#addSequence(next, [step], step);
    // The message of a replacement also names the groups of the task that it replaces.
    if (ends !== undefined) for (const group of groups) this.#canvasSets.union(step, group);
  }

  /** Returns the last steps, or undefined at the end of a replacement, where the replaced task's successors follow. */
  #addSequence(
    outlines: readonly Outline[],
    before: readonly JobStep[],
    from: JobStep,
  ): readonly JobStep[] | undefined {
    let ends: readonly JobStep[] | undefined = before;
    for (const outline of outlines) ends &&= this.#add(outline, ends, from);
    return ends;
  }

  #add(outline: Outline, before: readonly JobStep[], from: JobStep): readonly JobStep[] | undefined {
    if (typeof outline === 'number') return before;
    if ('chain' in outline) return this.#addSequence(outline.chain, before, from);
    if ('group' in outline) {
      const members = outline.group.filter((member) => typeof member !== 'number');
      const ends = new Set(members.flatMap((member) => this.#add(member, before, from) ?? []));
      return ends.size === 0 ? before : [...ends];
    }
    const [task, id] = outline;
    if (this.#steps.size >= maxSteps && !this.#steps.has(id)) {
      this.isTruncated = true;
      return [];
    }
    const step = this.#stepOf(id, this.#generationFor(id, from));
    step.task ||= task;
    for (const earlier of before) this.#connect(earlier, step);
    return step.generation === 0 ? [step] : undefined;
  }

  /** A message that names one of its own senders as a later step is a part of that sender's replacement. */
  #generationFor(id: string, from: JobStep): number {
    if (this.withId(id)[0]?.records[0] === undefined) return 0;
    let parentId = parentIdOf(from);
    for (let count = 0; parentId !== undefined && count < maxAncestors; count += 1) {
      if (parentId === id) return (this.#runningAt(id, from)?.generation ?? 0) + 1;
      parentId = parentIdOf(this.withId(parentId)[0]);
    }
    return 0;
  }

  /** The generation of a task that had begun last when another step began. */
  #runningAt(id: string, { records: [other] }: JobStep): JobStep | undefined {
    const steps = this.withId(id);
    return steps.findLast(({ records: [first] }) => first && other && first.beganAtMs < other.beganAtMs) ?? steps[0];
  }

  #connect(earlier: JobStep, later: JobStep): void {
    if (earlier === later) return;
    earlier.after.add(later);
    later.before.add(earlier);
    this.#canvasSets.union(earlier, later);
  }

  /** The outline of a large group leaves most members out. They follow the step of their canvas that has sent them. */
  #joinParent(step: JobStep): void {
    const [parent] = step.before.size === 0 ? this.withId(parentIdOf(step) ?? '') : [];
    if (parent !== undefined && this.#canvasSets.find(parent) === this.#canvasSets.find(step))
      this.#connect(parent, step);
  }

  #canvasOf(steps: readonly JobStep[]): JobCanvas {
    const end = steps.find(({ generation }) => generation > 0);
    if (end !== undefined) return { steps, sender: this.withId(end.id)[end.generation - 1], isReplacement: true };
    const first = steps.find((step) => step.before.size === 0 && parentIdOf(step) !== undefined);
    return { steps, sender: first && this.#runningAt(parentIdOf(first) ?? '', first), isReplacement: false };
  }
}

/** Celery makes a task that has no parent the parent of its own retries. */
export function parentIdOf(step: JobStep | undefined): string | undefined {
  const parentId = step?.records[0]?.parentId;
  return parentId === step?.id ? undefined : parentId;
}

/** Sorts the steps topologically. Reused ids can form a cycle, and then no order is shown. */
function inOrder(unordered: readonly JobStep[]): readonly JobStep[] {
  const indexOf = ({ records: [first] }: JobStep): number => first?.groupIndex ?? Number.MAX_SAFE_INTEGER;
  const steps = unordered.toSorted((one, other) => indexOf(one) - indexOf(other));
  const numbers = new Map(steps.map((step, at) => [step, at]));
  const order = topologicalSort(steps.map(({ before }) => [...before].map((step) => numbers.get(step) ?? 0)));
  if (order.ok) return order.value.flatMap((at) => steps[at] ?? []);
  for (const { before, after } of steps) for (const edges of [before, after]) edges.clear();
  return steps;
}
