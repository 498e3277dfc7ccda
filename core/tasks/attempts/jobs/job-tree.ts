// Arranges the steps of a job as nested chains and groups. Workers see only what follows each task, so the shape that
// the app has written is rebuilt from the order of the steps.
import { DisjointSets } from '#core/base/disjoint-sets.ts';
import type { JobCanvas, JobStep } from './job-steps.ts';

export interface JobTree {
  readonly kind: 'task' | 'chain' | 'group';
  readonly role: 'member' | 'sent' | 'replacement';
  readonly step?: JobStep;
  /** Of a task: its replacement, and the tasks that it has sent. */
  readonly children: readonly JobTree[];
}

/** A task may send itself again for ever. Canvases beyond this depth are shown beside their sender, not below it. */
const maxDepth = 8;

export function jobTreeOf(canvases: readonly JobCanvas[]): JobTree {
  const { roots, below } = placeCanvases(canvases);
  const leafOf = (step: JobStep): JobTree => {
    const byRole = Map.groupBy(below.get(step) ?? [], (canvas): JobTree['role'] =>
      canvas.isReplacement && canvas.sender === step ? 'replacement' : 'sent',
    );
    const children = [...byRole].map(([role, own]) => ({ ...treeOf(own), role }));
    return { kind: 'task', role: 'member', step, children };
  };
  const treeOf = (some: readonly JobCanvas[]): JobTree =>
    compositeOf(
      'group',
      some.map(({ steps }) => arrange(steps, leafOf)),
    );
  return treeOf(roots);
}

interface Placement {
  readonly canvas: JobCanvas;
  readonly depth: number;
  readonly siblings: JobCanvas[];
}

/** Assigns each canvas to the step below which it is shown, or to the top. */
function placeCanvases(canvases: readonly JobCanvas[]): { roots: JobCanvas[]; below: Map<JobStep, JobCanvas[]> } {
  const bySender = Map.groupBy(canvases, ({ sender }) => sender);
  const roots = [] as JobCanvas[];
  const below = new Map<JobStep, JobCanvas[]>();
  const placed = new Set<JobCanvas>();
  const sentBy = (step: JobStep, { depth, siblings }: Placement): readonly Placement[] => {
    const sent = bySender.get(step);
    if (sent === undefined) return [];
    const own = depth < maxDepth ? [] : siblings;
    if (own !== siblings) below.set(step, own);
    return sent.map((canvas) => ({ canvas, depth: depth + 1, siblings: own }));
  };
  // Only reused ids leave a canvas that none without a sender leads to.
  for (const root of [...(bySender.get(undefined) ?? []), ...canvases]) {
    const pending: Placement[] = [{ canvas: root, depth: 0, siblings: roots }];
    for (const placement of pending) {
      const { canvas, siblings } = placement;
      if (placed.has(canvas)) continue;
      placed.add(canvas);
      siblings.push(canvas);
      for (const next of canvas.steps.flatMap((step) => sentBy(step, placement))) pending.push(next);
    }
  }
  return { roots, below };
}

function compositeOf(kind: 'chain' | 'group', children: readonly JobTree[]): JobTree {
  return children.length === 1 && children[0] !== undefined ? children[0] : { kind, role: 'member', children };
}

/** `steps` are in topological order. */
function arrange(steps: readonly JobStep[], leafOf: (step: JobStep) => JobTree): JobTree {
  if (steps.length === 1) return compositeOf('chain', steps.map(leafOf));
  const stages: JobTree[] = [];
  for (let rest = steps; rest.length > 0;) {
    const leading = leadingStepsOf(rest);
    const branches = leading.size > 0 ? [] : firstBranchesOf(rest);
    for (const step of leading) stages.push(leafOf(step));
    if (branches.length > 0)
      stages.push(
        compositeOf(
          'group',
          branches.map((branch) => arrange(branch, leafOf)),
        ),
      );
    const taken = new Set([...leading, ...branches.flat()]);
    rest = rest.filter((step) => !taken.has(step));
  }
  return compositeOf('chain', stages);
}

/** The steps at the start that run one after the other, with nothing beside them. */
function leadingStepsOf(steps: readonly JobStep[]): ReadonlySet<JobStep> {
  const awaited = new Map(steps.map((step) => [step, 0]));
  for (const { after } of steps)
    for (const later of after) if (awaited.has(later)) awaited.set(later, (awaited.get(later) ?? 0) + 1);
  const leading = new Set<JobStep>();
  let ready = steps.filter((step) => awaited.get(step) === 0);
  for (let [step] = ready; step !== undefined && ready.length === 1; [step] = ready) {
    leading.add(step);
    const later = [...step.after].filter((each) => awaited.has(each));
    for (const each of later) awaited.set(each, (awaited.get(each) ?? 0) - 1);
    ready = later.filter((each) => awaited.get(each) === 0);
  }
  return leading;
}

/** The parallel branches at the start, up to the steps that wait for all of them. There are at least two. */
function firstBranchesOf(steps: readonly JobStep[]): readonly (readonly JobStep[])[] {
  const among = new Set(steps);
  const later = new Set<JobStep>();
  const branches = new DisjointSets<JobStep>();
  const earlierOf = (step: JobStep): readonly JobStep[] => [...step.before].filter((each) => among.has(each));
  let count = steps.filter((step) => earlierOf(step).length === 0).length;
  for (const step of steps) {
    const earlier = earlierOf(step);
    const joined = new Set(earlier.map((each) => branches.find(each)));
    if (joined.size >= count || earlier.some((each) => later.has(each))) later.add(step);
    else {
      for (const branch of joined) branches.union(step, branch);
      count -= Math.max(0, joined.size - 1);
    }
  }
  const first = steps.filter((step) => !later.has(step));
  return [...Map.groupBy(first, (step) => branches.find(step)).values()];
}
